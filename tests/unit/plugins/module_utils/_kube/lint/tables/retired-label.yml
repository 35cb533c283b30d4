---
- case: in every place where a node label may stand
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
      message: 'beta.kubernetes.io/arch: deprecated since v1.14; use "kubernetes.io/arch" instead'
      fix: write kubernetes.io/arch
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].key
      message: 'node-role.kubernetes.io/master: use "node-role.kubernetes.io/control-plane" instead'
      fix: write node-role.kubernetes.io/control-plane
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey
      message: 'failure-domain.beta.kubernetes.io/zone: deprecated since v1.17; use "topology.kubernetes.io/zone" instead'
      fix: write topology.kubernetes.io/zone
    - severity: warning
      certainty: fragile
      object: Pod default/web
      field: spec.topologySpreadConstraints[0].topologyKey
      message: 'failure-domain.beta.kubernetes.io/region: deprecated since v1.17; use "topology.kubernetes.io/region" instead'
      fix: write topology.kubernetes.io/region
    - severity: warning
      certainty: fragile
      object: Node /node-1
      field: spec.taints[0].key
      message: 'node-role.kubernetes.io/master: use "node-role.kubernetes.io/control-plane" instead'
      fix: write node-role.kubernetes.io/control-plane
    - severity: warning
      certainty: fragile
      object: PersistentVolume /disk
      field: spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].key
      message: 'beta.kubernetes.io/os: deprecated since v1.14; use "kubernetes.io/os" instead'
      fix: write kubernetes.io/os
    - severity: warning
      certainty: fragile
      object: StorageClass /zonal
      field: allowedTopologies[0].matchLabelExpressions[0].key
      message: 'failure-domain.beta.kubernetes.io/zone: deprecated since v1.17; use "topology.kubernetes.io/zone" instead'
      fix: write topology.kubernetes.io/zone
- case: the labels of today
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c}]
        nodeSelector: {kubernetes.io/arch: amd64, kubernetes.io/os: linux, node-role.kubernetes.io/control-plane: ""}
  expected: []
