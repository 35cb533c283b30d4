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
- case: the default limit is below the request
  input:
    - kind: LimitRange
      apiVersion: v1
      metadata: {name: defaults}
      spec: {limits: [{type: Container, default: {cpu: 500m}}]}
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {containers: [{name: c, resources: {requests: {cpu: 700m}}}, {name: d, resources: {requests: {cpu: 500m}}}]}
  expected:
    - severity: error
      certainty: impossible
      object: Pod default/web
      field: spec.containers
      message: "LimitRange defaults rejects the pods: the request 700m must be less than or equal to the default cpu
        limit of 500m"
      fix: adjust the requests and limits, or the LimitRange
- case: a claim above the maximum
  input:
    - kind: LimitRange
      apiVersion: v1
      metadata: {name: sizes}
      spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 10Gi}}]}
    - kind: PersistentVolumeClaim
      apiVersion: v1
      metadata: {name: oversized}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
  expected:
    - severity: error
      certainty: impossible
      object: PersistentVolumeClaim default/oversized
      field: spec.resources.requests
      message: "LimitRange sizes rejects the claim: maximum storage usage per PersistentVolumeClaim is 10Gi, but request
        is 20Gi"
      fix: adjust the size, or the LimitRange
