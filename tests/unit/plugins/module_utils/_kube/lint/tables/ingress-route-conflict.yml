---
- case: a route of the cluster
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: new}
      spec: {rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix}]}}]}
  cluster:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: old}
      spec: {rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix}]}}]}
  expected:
    - severity: warning
      certainty: fragile
      object: Ingress default/new
      field: spec.rules[0].http.paths[0]
      message: Ingress default/old also has shop.example.com/, so the controller rejects or ignores one of them
      fix: use another host or path, or delete the other Ingress
- case: the default class
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: a}
      spec: {rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix}]}}]}
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: b}
      spec: {rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix}]}}], ingressClassName: nginx}
    - apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata: {name: nginx, annotations: {ingressclass.kubernetes.io/is-default-class: 'true'}}
  expected:
    - severity: warning
      certainty: fragile
      object: Ingress default/b
      field: spec.rules[0].http.paths[0]
      message: Ingress default/a also has shop.example.com/, so the controller rejects or ignores one of them
      fix: use another host or path, or delete the other Ingress
- case: an update, another path, another class and a canary
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: a}
      spec: {rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix}]}}]}
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: b}
      spec: {rules: [{host: shop.example.com, http: {paths: [{path: /api, pathType: Prefix}]}}]}
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: c}
      spec:
        rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix}]}}]
        ingressClassName: internal
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: d, annotations: {nginx.ingress.kubernetes.io/canary: 'true'}}
      spec: {rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix}]}}]}
  cluster:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: a}
      spec: {rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix}]}}]}
  expected: []
