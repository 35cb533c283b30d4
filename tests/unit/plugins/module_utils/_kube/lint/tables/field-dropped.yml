---
- case: an alpha field
  version: "1.37"
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        os: {name: linux}
        containers: [{name: web, image: example.com/web:1, lifecycle: {stopSignal: SIGINT}}]
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.containers[0].lifecycle.stopSignal
      message: Kubernetes 1.37 drops this field
      fix: use a cluster with the feature gate ContainerStopSignals; if yours has it, add it to the option
        feature_gates
- case: a user namespace in 1.32
  version: "1.32"
  input: &input1
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        hostUsers: false
        containers: [{name: web, image: example.com/web:1}]
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.hostUsers
      message: Kubernetes 1.32 drops this field, so the pod runs without a user namespace
      fix: use a cluster with the feature gate UserNamespacesSupport; if yours has it, add it to the option
        feature_gates
- case: a user namespace in 1.33
  version: "1.33"
  input: *input1
  expected: []
- case: the restart policy of a container in 1.34
  version: "1.34"
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: web, image: example.com/web:1, restartPolicy: Always}]
  expected:
    - severity: warning
      certainty: dead
      object: Pod default/web
      field: spec.containers[0].restartPolicy
      message: Kubernetes 1.34 drops this field
      fix: use a cluster with the feature gate ContainerRestartRules; if yours has it, add it to the option
        feature_gates
- case: a field of a StatefulSet
  version: "1.34"
  input:
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: web}
      spec:
        updateStrategy: {rollingUpdate: {maxUnavailable: 2}}
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: example.com/web:1}]}
  expected:
    - severity: warning
      certainty: dead
      object: StatefulSet default/web
      field: spec.updateStrategy.rollingUpdate.maxUnavailable
      message: Kubernetes 1.34 drops this field
      fix: use a cluster with the feature gate MaxUnavailableStatefulSet; if yours has it, add it to the option
        feature_gates
