---
- case: a class that the input does not have
  input:
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c}], priorityClassName: high}}
  expected:
    - severity: note
      certainty: impossible
      object: Pod default/web
      field: spec.priorityClassName
      message: PriorityClass high is not in the manifests; without it, the API server rejects the pods
      fix: add the PriorityClass, or correct priorityClassName
- case: a class that does not exist
  input:
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c}], priorityClassName: high}}
  cluster:
    - {kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: low}, value: 1}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.priorityClassName
      message: PriorityClass high does not exist; without it, the API server rejects the pods
      fix: add the PriorityClass, or correct priorityClassName
- case: a class of the input, of the cluster, and a built-in one
  input:
    - {kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: high}, value: 1000}
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c}], priorityClassName: high}}
    - {kind: Pod, apiVersion: v1, metadata: {name: batch}, spec: {containers: [{name: c}], priorityClassName: low}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: dns}
      spec: {containers: [{name: c}], priorityClassName: system-cluster-critical}
  cluster:
    - {kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: low}, value: 1}
  expected: []
