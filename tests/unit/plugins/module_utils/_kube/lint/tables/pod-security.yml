---
- case: the Namespace keeps its label, and hostNetwork implies host ports
  input:
    - {kind: Namespace, apiVersion: v1, metadata: {name: shop}}
    - &web
      kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web, namespace: shop}
      spec: {template: {spec: {hostNetwork: true, containers: [{name: c, image: i, ports: [{containerPort: 80}]}]}}}
  cluster: &baseline
    - {kind: Namespace, apiVersion: v1, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: baseline}}}
  expected:
    - &finding
      severity: error
      certainty: blocked
      object: Deployment shop/web
      field: spec.template.spec
      message: >-
        violates PodSecurity "baseline:latest": host namespaces (hostNetwork=true),
        hostPort (container "c" uses hostPort 80)
      fix: change these fields, or the labels pod-security.kubernetes.io/* of the Namespace shop
- case: the namespace only warns
  input:
    - {kind: Namespace, apiVersion: v1, metadata: {name: shop, labels: {pod-security.kubernetes.io/warn: baseline}}}
    - *web
  expected:
    - <<: *finding
      severity: warning
      certainty: fragile
      message: 'would violate PodSecurity "baseline:latest": host namespaces (hostNetwork=true)'
- case: the manifests lower the level
  input:
    - kind: Namespace
      apiVersion: v1
      metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: privileged}}
    - *web
  cluster: *baseline
  expected: []
- case: the default level of the cluster applies to a new namespace, but not to kube-system
  input:
    - {kind: Namespace, apiVersion: v1, metadata: {name: shop}}
    - *web
    - {<<: *web, metadata: {name: web, namespace: kube-system}}
  cluster:
    - {kind: Namespace, apiVersion: v1, metadata: {name: kube-system, labels: {pod-security.quorum.kube/default: baseline}}}
  expected: [*finding]
