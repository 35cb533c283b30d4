---
- case: the label of another workload
  input:
    - {kind: Pod, apiVersion: v1, metadata: {name: api, labels: {app: api}}, spec: {containers: [{name: c}]}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, labels: {app: web}}
      spec:
        containers: [{name: c}]
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
            labelSelector: {matchLabels: {app: api}}
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.topologySpreadConstraints[0].labelSelector
      message: app=api matches only pods of other workloads, so the replicas are not spread
      fix: use the pod's labels in labelSelector
- case: matchLabelKeys cannot repair a selector that misses the pod
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: api, labels: {app: api, version: "2"}}
      spec: {containers: [{name: c}]}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, labels: {app: web, version: "2"}}
      spec:
        containers: [{name: c}]
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
            labelSelector: {matchLabels: {app: api}}
            matchLabelKeys: [version]
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.topologySpreadConstraints[0].labelSelector
      message: app=api,version in (2) matches only pods of other workloads, so the replicas are not spread
      fix: use the pod's labels in labelSelector
- case: its own labels, one of them by matchLabelKeys
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: c}]
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: ScheduleAnyway
                labelSelector: {matchLabels: {app: web}}
                matchLabelKeys: [pod-template-hash]
  expected: []
