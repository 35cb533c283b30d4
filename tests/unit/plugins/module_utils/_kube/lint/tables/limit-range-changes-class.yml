---
- case: default requests turn BestEffort into Burstable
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
      message: LimitRange bounds adds defaults that change the QoS class from BestEffort to Burstable
      fix: set the requests and limits in the containers
- case: the defaults do not change the class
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
