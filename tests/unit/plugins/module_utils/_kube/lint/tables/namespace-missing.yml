---
- case: a namespace that does not exist
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: web, namespace: shpo}}
    - {kind: Service, apiVersion: v1, metadata: {name: api, namespace: shpo}}
  cluster:
    - {kind: Namespace, apiVersion: v1, metadata: {name: shop}}
  expected:
    - severity: error
      certainty: blocked
      object: Service shpo/web
      field: metadata.namespace
      message: Namespace shpo does not exist, so the API server rejects Service web and 1 more
      fix: add the Namespace, or correct metadata.namespace
- case: a namespace of the cluster, of the input, a built-in one, and a cluster-scoped object
  input:
    - {kind: Namespace, apiVersion: v1, metadata: {name: new}}
    - {kind: Service, apiVersion: v1, metadata: {name: web, namespace: new}}
    - {kind: Service, apiVersion: v1, metadata: {name: web, namespace: shop}}
    - {kind: Service, apiVersion: v1, metadata: {name: web, namespace: kube-system}}
    - {kind: Service, apiVersion: v1, metadata: {name: web}}
    - {kind: ClusterRole, apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: web, namespace: ignored}}
  cluster:
    - {kind: Namespace, apiVersion: v1, metadata: {name: shop}}
  expected: []
- case: the namespaces of the cluster are unknown
  skip_api_server: true
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: web, namespace: shop}}
  expected: []
