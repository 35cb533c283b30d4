---
- case: a partition above all ordinals, and a Deployment that is paused
  input:
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec:
        replicas: 3
        updateStrategy: {rollingUpdate: {partition: 3}}
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c}]}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        paused: true
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
  expected:
    - severity: warning
      certainty: dead
      object: StatefulSet default/db
      field: spec.updateStrategy.rollingUpdate.partition
      message: partition 3 is not below replicas (3), so no pod is updated
      fix: lower the partition; 0 updates all pods
    - severity: note
      certainty: style
      object: Deployment default/web
      field: spec.paused
      message: the Deployment is paused, so no pod is updated until you resume it
      fix: remove spec.paused
- case: a canary, and no partition
  input:
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec:
        replicas: 3
        updateStrategy: {rollingUpdate: {partition: 2}}
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c}]}}
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: cache}
      spec:
        replicas: 3
        selector: {matchLabels: {app: cache}}
        template: {metadata: {labels: {app: cache}}, spec: {containers: [{name: c}]}}
  expected: []
- case: negative replicas are only invalid
  input:
    - kind: StatefulSet
      apiVersion: apps/v1
      metadata: {name: db}
      spec:
        replicas: -1
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c}]}}
  expected: []
