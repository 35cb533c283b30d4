---
- case: more memory than a container may have
  input:
    - kind: LimitRange
      apiVersion: v1
      metadata: {name: bounds}
      spec: {limits: [{type: Container, max: {memory: 1Gi}}]}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {containers: [{name: c, resources: {limits: {memory: 2Gi}}}]}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.containers
      message: "LimitRange bounds rejects the pods: maximum memory usage per Container is 1Gi, but limit is 2Gi"
      fix: adjust the requests and limits, or the LimitRange
- case: the LimitRange of the cluster has a minimum above the request
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: c, resources: {requests: {memory: 64Mi}}}]}
  cluster:
    - kind: LimitRange
      apiVersion: v1
      metadata: {name: bounds}
      spec: {limits: [{type: Container, min: {memory: 128Mi}}]}
  expected:
    - severity: error
      certainty: impossible
      object: Deployment default/web
      field: spec.template.spec.containers
      message: "LimitRange bounds rejects the pods: minimum memory usage per Container is 128Mi, but request is 64Mi"
      fix: adjust the requests and limits, or the LimitRange
- case: within the bounds, in another namespace, and a malformed LimitRange
  skip_api_server: true
  input:
    - kind: LimitRange
      apiVersion: v1
      metadata: {name: bounds}
      spec: {limits: [{type: Container, max: {memory: 1Gi}}]}
    - {kind: LimitRange, apiVersion: v1, metadata: {name: broken}, spec: {limits: none}}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {containers: [{name: c, resources: {limits: {memory: 1Gi}}}]}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web, namespace: shop}
      spec: {containers: [{name: c, resources: {limits: {memory: 2Gi}}}]}
  expected: []
