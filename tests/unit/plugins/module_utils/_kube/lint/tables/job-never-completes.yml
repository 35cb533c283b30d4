---
- case: an ordinary container
  input:
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: tests}
      spec:
        selector: {matchLabels: {app: tests}}
        template: {metadata: {labels: {app: tests}}, spec: {containers: [{name: c, image: i, restartPolicy: Always}]}}
  expected:
    - severity: error
      certainty: blocked
      object: Job default/tests
      field: spec.template.spec.containers[0].restartPolicy
      message: 'the Job never completes: container c restarts whenever it exits'
      fix: if it is a sidecar, move it to initContainers; otherwise remove its restartPolicy
- case: a native sidecar, and a Deployment
  input:
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: tests}
      spec:
        template:
          spec: {initContainers: [{name: s, image: i, restartPolicy: Always}], containers: [{name: c, image: i}]}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: i, restartPolicy: Always}]}}
  expected: []
