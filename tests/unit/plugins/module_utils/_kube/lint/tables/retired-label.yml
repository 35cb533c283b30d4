---
- case: every field that can contain a node label
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, labels: {app: web}}
      spec:
        containers: [{name: c}]
        nodeSelector: {beta.kubernetes.io/arch: amd64}
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{matchExpressions: [{key: node-role.kubernetes.io/master, operator: Exists}]}]
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: failure-domain.beta.kubernetes.io/zone, labelSelector: {matchLabels: {app: web}}}
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: failure-domain.beta.kubernetes.io/region
            whenUnsatisfiable: ScheduleAnyway
            labelSelector: {matchLabels: {app: web}}
    - kind: PersistentVolume
      apiVersion: v1
      metadata: {name: disk}
      spec:
        nodeAffinity:
          required:
            nodeSelectorTerms: [{matchExpressions: [{key: beta.kubernetes.io/os, operator: In, values: [linux]}]}]
    - kind: StorageClass
      apiVersion: storage.k8s.io/v1
      metadata: {name: zonal}
      provisioner: example.com/disk
      allowedTopologies: [{matchLabelExpressions: [{key: failure-domain.beta.kubernetes.io/zone, values: [a]}]}]
    - kind: Node
      apiVersion: v1
      metadata: {name: node-1}
      spec: {taints: [{key: node-role.kubernetes.io/master, effect: NoSchedule}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.nodeSelector[beta.kubernetes.io/arch]
      message: >-
        deprecated since v1.14; use "kubernetes.io/arch" instead
      fix: use "kubernetes.io/arch" instead
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].key
      message: >-
        node-role.kubernetes.io/master is deprecated since v1.20; use "node-role.kubernetes.io/control-plane" instead
      fix: use "node-role.kubernetes.io/control-plane" instead
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey
      message: the label failure-domain.beta.kubernetes.io/zone is deprecated since v1.17
      fix: use "topology.kubernetes.io/zone" instead
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.topologySpreadConstraints[0].topologyKey
      message: >-
        failure-domain.beta.kubernetes.io/region is deprecated since v1.17; use "topology.kubernetes.io/region" instead
      fix: use "topology.kubernetes.io/region" instead
    - severity: warning
      certainty: fragile
      object: Node /node-1
      field: spec.taints[0].key
      message: >-
        node-role.kubernetes.io/master: deprecated since v1.20; use "node-role.kubernetes.io/control-plane" instead
      fix: use "node-role.kubernetes.io/control-plane" instead
    - severity: warning
      certainty: fragile
      object: PersistentVolume /disk
      field: spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].key
      message: >-
        beta.kubernetes.io/os is deprecated since v1.14; use "kubernetes.io/os" instead
      fix: use "kubernetes.io/os" instead
    - severity: warning
      certainty: fragile
      object: StorageClass /zonal
      field: allowedTopologies[0].matchLabelExpressions[0].key
      message: >-
        deprecated since v1.17; use "topology.kubernetes.io/zone" instead
      fix: use "topology.kubernetes.io/zone" instead
- case: current labels
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c}]
        nodeSelector: {kubernetes.io/arch: amd64, kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: ""}
  expected: []
- case: the retired role label in 1.37
  version: "1.37"
  input:
    - {kind: Node, apiVersion: v1, metadata: {name: node-1}, spec: {taints: [{key: node-role.kubernetes.io/master}]}}
  expected:
    - severity: warning
      certainty: fragile
      object: Node /node-1
      field: spec.taints[0].key
      message: 'node-role.kubernetes.io/master: use "node-role.kubernetes.io/control-plane" instead'
      fix: use "node-role.kubernetes.io/control-plane" instead
