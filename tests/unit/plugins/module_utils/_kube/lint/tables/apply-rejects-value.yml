---
- case: a repeated variable in a chart
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, labels: {app.kubernetes.io/managed-by: Helm}}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: example.com/web:1, env: [{name: A, value: a}, {name: A, value: b}]}]}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: spec.template.spec.containers[0].env[1]
      message: 'Helm fails: duplicate entries for key [name="A"]'
      fix: merge the entries into one
- case: client-side apply
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: example.com/web:1, env: [{name: A, value: a}, {name: A, value: b}]}]}
  expected: []
- case: null in a custom resource
  method: FLUX
  input:
    - {apiVersion: example.com/v1, kind: Backup, metadata: {name: daily}, days: null}
  cluster:
    - apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: backups.example.com}
      spec:
        group: example.com
        names: {kind: Backup, plural: backups}
        versions: [{name: v1, served: true, schema: {openAPIV3Schema: {type: object, properties: {days: {type: integer}}}}}]
  expected:
    - severity: error
      certainty: blocked
      object: Backup default/daily
      field: days
      message: 'Flux fails: Invalid value: "null": days in body must be of type integer'
      fix: remove the field, or give it a value
