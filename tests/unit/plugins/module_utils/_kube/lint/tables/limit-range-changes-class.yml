---
- case: without requests it is BestEffort, but the namespace gives some
  input:
    - kind: LimitRange
      apiVersion: v1
      metadata: {name: bounds}
      spec: {limits: [{type: Container, defaultRequest: {cpu: 100m}}]}
    - {kind: Pod, apiVersion: v1, metadata: {name: web}, spec: {containers: [{name: c}]}}
  expected:
    - severity: note
      certainty: style
      object: Pod default/web
      field: spec.containers
      message: the pods are Burstable by the defaults of bounds, and would be BestEffort without
      fix: state in the containers what they are to get
- case: it states enough to keep its class
  input:
    - kind: LimitRange
      apiVersion: v1
      metadata: {name: bounds}
      spec: {limits: [{type: Container, defaultRequest: {cpu: 100m}}]}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {containers: [{name: c, resources: {requests: {memory: 64Mi}}}]}
  expected: []
