---
- case: a class that the input does not have
  input:
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c}], runtimeClassName: kata}}
  expected:
    - severity: note
      certainty: impossible
      object: Pod default/web
      field: spec.runtimeClassName
      message: RuntimeClass kata is not in the manifests; without it, the API server rejects the pods
      fix: add the RuntimeClass, or correct runtimeClassName
- case: a class that does not exist
  input:
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c}], runtimeClassName: kata}}
  cluster:
    - {kind: RuntimeClassList, apiVersion: node.k8s.io/v1, items: []}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.runtimeClassName
      message: RuntimeClass kata does not exist; without it, the API server rejects the pods
      fix: add the RuntimeClass, or correct runtimeClassName
- case: a class of the input
  input:
    - {kind: RuntimeClass, apiVersion: node.k8s.io/v1, metadata: {name: kata}, handler: kata}
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c}], runtimeClassName: kata}}
  expected: []
