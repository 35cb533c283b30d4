---
- case: a class that the input does not have
  input:
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c}], runtimeClassName: kata}}
  expected:
    - severity: note
      certainty: impossible
      object: Pod default/web
      field: spec.runtimeClassName
      message: "the input has no RuntimeClass kata: without it the API server forbids the pods"
      fix: create the RuntimeClass before, or name one that exists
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
      message: "there is no RuntimeClass kata: without it the API server forbids the pods"
      fix: create the RuntimeClass before, or name one that exists
- case: a class of the input
  input:
    - {kind: RuntimeClass, apiVersion: node.k8s.io/v1, metadata: {name: kata}, handler: kata}
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c}], runtimeClassName: kata}}
  expected: []
