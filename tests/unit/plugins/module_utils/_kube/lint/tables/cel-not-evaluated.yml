---
- case: one note for all objects of a kind
  input:
    - {kind: Backup, apiVersion: example.com/v1, metadata: {name: daily}, days: 1}
    - {kind: Backup, apiVersion: example.com/v1, metadata: {name: weekly}, days: 7}
  cluster: &cluster
    - kind: CustomResourceDefinition
      apiVersion: apiextensions.k8s.io/v1
      metadata: {name: backups.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Backup, plural: backups}
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  days:
                    type: integer
                    x-kubernetes-validations: [{rule: self > 0}, {rule: self == oldSelf, message: is immutable}]
  expected:
    - &note
      severity: note
      certainty: blocked
      object: Backup default/daily
      field: ""
      message: >-
        1 CEL rule not evaluated for Backup daily and 1 more (it needs the stored object, which the snapshot lacks):
        "is immutable" at days
      fix: ask the API server with a server-side dry run
- case: the CRD itself
  input: *cluster
  expected:
    - <<: *note
      object: CustomResourceDefinition /backups.example.com
      message: 2 CEL rules not compiled in CustomResourceDefinition backups.example.com
- case: the field with the rules is not set
  input:
    - {kind: Backup, apiVersion: example.com/v1, metadata: {name: daily}}
  cluster: *cluster
  expected: []
