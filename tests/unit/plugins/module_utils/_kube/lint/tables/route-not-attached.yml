---
- case: no listener has the name
  input:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: shop}
      spec: {parentRefs: [{name: public, sectionName: https}]}
    - apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public, namespace: shop}
      spec: {listeners: [{name: http, port: 80, protocol: HTTP}]}
  expected:
    - severity: warning
      certainty: dead
      object: HTTPRoute shop/web
      field: spec.parentRefs[0]
      message: 'the route is not attached to Gateway shop/public: no listener has the name https (NoMatchingParent)'
      fix: 'refer to one of its listeners: http:80'
- case: the protocol does not fit
  input:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: TCPRoute
      metadata: {name: web, namespace: shop}
      spec: {parentRefs: [{name: public, namespace: shop}]}
    - apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public, namespace: shop}
      spec: {listeners: [{name: http, port: 80, protocol: HTTP}]}
  expected:
    - severity: warning
      certainty: dead
      object: TCPRoute shop/web
      field: spec.parentRefs[0]
      message: >-
        the route is not attached to Gateway shop/public: no listener allows the kind TCPRoute (NotAllowedByListeners)
      fix: use a listener whose protocol and allowedRoutes.kinds fit the route
- case: the namespace lacks the label
  input:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: blog}
      spec: {parentRefs: [{name: public, namespace: shop}]}
  cluster:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public, namespace: shop}
      spec:
        listeners:
          - name: http
            port: 80
            protocol: HTTP
            allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {public: 'true'}}}}
    - {apiVersion: v1, kind: Namespace, metadata: {name: blog}}
  expected:
    - severity: warning
      certainty: dead
      object: HTTPRoute blog/web
      field: spec.parentRefs[0]
      message: >-
        the route is not attached to Gateway shop/public: no listener allows routes of namespace blog
        (NotAllowedByListeners)
      fix: select namespace blog in the listener's allowedRoutes.namespaces
- case: the labels of the namespace are unknown
  input:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: blog}
      spec: {parentRefs: [{name: public, namespace: shop}]}
  cluster:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public, namespace: shop}
      spec:
        listeners:
          - name: http
            port: 80
            protocol: HTTP
            allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {public: 'true'}}}}
  expected: []
- case: a wildcard does not cover its own domain
  input:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: shop}
      spec: {parentRefs: [{name: public, namespace: shop}], hostnames: [example.com]}
    - apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public, namespace: shop}
      spec: {listeners: [{name: http, port: 80, protocol: HTTP, hostname: '*.example.com'}]}
  expected:
    - severity: warning
      certainty: dead
      object: HTTPRoute shop/web
      field: spec.parentRefs[0]
      message: >-
        the route is not attached to Gateway shop/public: no listener allows the hostname example.com
        (NoMatchingListenerHostname)
      fix: correct spec.hostnames, or add a listener for them
- case: a wildcard covers several labels, in all namespaces
  input:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: blog}
      spec: {parentRefs: [{name: public, namespace: shop}], hostnames: [a.b.example.com]}
    - apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public, namespace: shop}
      spec:
        listeners:
          - {name: http, port: 80, protocol: HTTP, hostname: '*.example.com', allowedRoutes: {namespaces: {from: All}}}
  expected: []
