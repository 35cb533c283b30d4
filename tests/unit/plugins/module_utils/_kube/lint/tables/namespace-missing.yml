---
- case: a namespace that nobody creates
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
- case: of the cluster, of the input, of Kubernetes itself, and of no namespace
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
- case: without the cluster's namespaces nothing is known
  input:
    - {kind: Service, apiVersion: v1, metadata: {name: web, namespace: shop}}
  expected: []
