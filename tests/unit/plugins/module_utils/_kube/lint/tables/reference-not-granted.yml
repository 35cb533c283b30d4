---
- case: no grant in the cluster
  input:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: shop}
      spec: {rules: [{backendRefs: [{name: api, namespace: api, port: 80}]}]}
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [ReferenceGrant]}
  expected:
    - severity: warning
      certainty: dead
      object: HTTPRoute shop/web
      field: spec.rules[0].backendRefs[0].namespace
      message: no ReferenceGrant permits the reference to Service api/api; without one, requests fail (RefNotPermitted)
      fix: add a ReferenceGrant to namespace api, from HTTPRoute in namespace shop
- case: the cluster may have a grant
  input:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: shop}
      spec: {rules: [{backendRefs: [{name: api, namespace: api, port: 80}]}]}
  expected:
    - severity: note
      certainty: dead
      object: HTTPRoute shop/web
      field: spec.rules[0].backendRefs[0].namespace
      message: >-
        no ReferenceGrant of the manifests permits the reference to Service api/api; without one, requests fail
        (RefNotPermitted)
      fix: add a ReferenceGrant to namespace api, from HTTPRoute in namespace shop
- case: a grant for another Service
  input:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: shop}
      spec: {rules: [{backendRefs: [{name: api, namespace: api, port: 80}]}]}
    - apiVersion: gateway.networking.k8s.io/v1
      kind: ReferenceGrant
      metadata: {name: routes, namespace: api}
      spec:
        from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: shop}]
        to: [{group: '', kind: Service, name: other}]
  expected:
    - severity: warning
      certainty: dead
      object: HTTPRoute shop/web
      field: spec.rules[0].backendRefs[0].namespace
      message: >-
        no ReferenceGrant of the manifests permits the reference to Service api/api; without one, requests fail
        (RefNotPermitted)
      fix: add a ReferenceGrant to namespace api, from HTTPRoute in namespace shop
- case: a grant for all Services
  input:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: shop}
      spec: {rules: [{backendRefs: [{name: api, namespace: api, port: 80}]}]}
  cluster:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: ReferenceGrant
      metadata: {name: routes, namespace: api}
      spec:
        from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: shop}]
        to: [{group: '', kind: Service}]
  expected: []
- case: the certificate of a listener
  input:
    - {apiVersion: v1, kind: Namespace, metadata: {name: tls}}
    - apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public, namespace: edge}
      spec: {listeners: [{tls: {certificateRefs: [{name: wildcard, namespace: tls}]}}]}
  expected:
    - severity: warning
      certainty: dead
      object: Gateway edge/public
      field: spec.listeners[0].tls.certificateRefs[0].namespace
      message: >-
        no ReferenceGrant permits the reference to Secret tls/wildcard; without one, the listener does not serve TLS
        (RefNotPermitted)
      fix: add a ReferenceGrant to namespace tls, from Gateway in namespace edge
