---
- case: only Helm owns the replicas
  input: &input0
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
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
          - {manager: helm, operation: Apply, fieldsV1: {"f:spec": {"f:replicas": {}}}}
      spec: {replicas: 6}
  expected:
    - severity: warning
      certainty: fragile
      object: Deployment default/web
      field: spec.replicas
      message: the previous manifest set the replicas, so Helm scales down from 6 to 1
      fix: set spec.replicas, or first let another field manager own it (kubectl apply --server-side --field-manager=handover,
        with a manifest that has only the name and the current spec.replicas)
- case: an autoscaler owns them, too
  input: *input0
  cluster:
    - apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        managedFields:
          - {manager: helm, operation: Apply, fieldsV1: {"f:spec": {"f:replicas": {}}}}
          - {manager: kube-controller-manager, subresource: scale, fieldsV1: {"f:spec": {"f:replicas": {}}}}
      spec: {replicas: 6}
  expected: []
- case: the first apply of manifest leaves them to the previous manager
  method: MANIFEST
  input: *input0
  cluster: *cluster1
  expected: []
- case: an error where manifest applies
  input: *input0
  cluster:
    - apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        managedFields:
          - {manager: quorum.kube.manifest, operation: Apply, fieldsV1: {"f:spec": {"f:replicas": {}}}}
      spec: {replicas: 6}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: spec.replicas
      message: the previous manifest set the replicas, so quorum.kube.manifest scales down from 6 to 1
      fix: set spec.replicas, or first let another field manager own it (kubectl apply --server-side --field-manager=handover,
        with a manifest that has only the name and the current spec.replicas)
