---
- case: duplicates with equal and with different content
  input:
    - {kind: ConfigMap, apiVersion: v1, metadata: {name: a}, data: {x: "1"}}
    - {kind: ConfigMap, apiVersion: v1, metadata: {name: a, namespace: default}, data: {x: "2"}}
    - {kind: ClusterRole, apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: a}}
    - {kind: ClusterRole, apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: a}}
  expected:
    - severity: warning
      certainty: fragile
      object: ConfigMap default/a
      field: metadata.name
      message: ConfigMap a is also in input.yml, document 1, with different content; the one applied last wins
      fix: remove one of the definitions
    - severity: note
      certainty: style
      object: ClusterRole /a
      field: metadata.name
      message: ClusterRole a is also in input.yml, document 3, with the same content
      fix: remove one of the definitions
- case: other kinds, groups and namespaces, generateName, a patch, and Helm hooks
  input:
    - {kind: ConfigMap, apiVersion: v1, metadata: {name: a}}
    - {kind: Secret, apiVersion: v1, metadata: {name: a}}
    - {kind: ConfigMap, apiVersion: v1, metadata: {name: a, namespace: shop}}
    - {kind: Service, apiVersion: v1, metadata: {name: a}}
    - {kind: Service, apiVersion: serving.knative.dev/v1, metadata: {name: a}}
    - {kind: Job, apiVersion: batch/v1, metadata: {generateName: a-}}
    - {kind: Job, apiVersion: batch/v1, metadata: {generateName: a-}}
    - {kind: ConfigMap, apiVersion: v1, metadata: {name: a}, $patch: delete}
    - {kind: Job, apiVersion: batch/v1, metadata: {name: hook, annotations: {helm.sh/hook: pre-install}}}
    - {kind: Job, apiVersion: batch/v1, metadata: {name: hook, annotations: {helm.sh/hook: pre-upgrade}}}
  expected: []
