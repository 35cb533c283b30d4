---
- case: an autoscaler owns the replicas
  input: &input0
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: example.com/web:1}]}
  cluster: &cluster1
    - apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        managedFields:
          - {manager: helm, operation: Apply, fieldsV1: {"f:spec": {"f:selector": {}}}}
          - {manager: kube-controller-manager, subresource: scale, fieldsV1: {"f:spec": {"f:replicas": {}}}}
      spec: {replicas: 3}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: spec.replicas
      message: 'Helm fails: conflict with the field manager "kube-controller-manager" with subresource "scale"'
      fix: remove spec.replicas from the manifest, which keeps the 3 replicas
- case: the value is the same
  input:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: example.com/web:1}]}
  cluster: *cluster1
  expected: []
- case: Flux forces conflicts
  method: FLUX
  input: *input0
  cluster: *cluster1
  expected: []
- case: Helm 3 has installed the release
  method: HELM
  input: *input0
  cluster:
    - apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        managedFields:
          - {manager: helm, operation: Update, fieldsV1: {"f:spec": {"f:selector": {}}}}
          - {manager: kube-controller-manager, subresource: scale, fieldsV1: {"f:spec": {"f:replicas": {}}}}
      spec: {replicas: 3}
  expected: []
