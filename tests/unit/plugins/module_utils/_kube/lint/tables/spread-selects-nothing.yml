---
- case: a label that no pod has
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, labels: {app: web}}
      spec:
        containers: [{name: c}]
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: DoNotSchedule
            labelSelector: {matchLabels: {application: web}}
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.topologySpreadConstraints[0].labelSelector
      message: no known pod matches application=web; without one, the replicas are not spread
      fix: use the pod's labels in labelSelector
- case: its own label
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, labels: {app: web}}
      spec:
        containers: [{name: c}]
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: DoNotSchedule
            labelSelector: {matchLabels: {app: web}}
  expected: []
