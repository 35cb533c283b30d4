---
- case: a space after the image
  input:
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec:
        template:
          spec: {restartPolicy: Never, containers: [{name: migrate, image: "migrate:1 "}]}
  expected:
    - severity: error
      certainty: impossible
      object: Job default/migrate
      field: spec.template.spec.containers[0].image
      message: >-
        no pod is created: FailedCreate: Invalid value: "migrate:1 ": must not have leading or trailing whitespace
      fix: correct the field
- case: an invalid workload is left to validation
  input:
    - apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec:
        template:
          spec: {restartPolicy: Always, containers: [{name: migrate, image: "migrate:1 "}]}
  expected: []
