---
- case: a login and a rewrite
  input:
    - &ingress
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: web
        annotations:
          nginx.ingress.kubernetes.io/auth-type: basic
          nginx.ingress.kubernetes.io/auth-secret: users
          nginx.ingress.kubernetes.io/whitelist-source-range: 10.0.0.0/8
          nginx.ingress.kubernetes.io/rewrite-target: /
      spec: {ingressClassName: edge, rules: [{http: {paths: [{path: /api, pathType: Prefix}]}}]}
  cluster:
    - &traefik
      apiVersion: networking.k8s.io/v1
      kind: IngressClass
      metadata:
        name: edge
        creationTimestamp: "2026-01-01T00:00:00Z"
        annotations: &default {ingressclass.kubernetes.io/is-default-class: "true"}
      spec: {controller: traefik.io/ingress-controller}
  expected:
    - &error
      severity: error
      certainty: blocked
      object: Ingress default/web
      field: metadata.annotations[nginx.ingress.kubernetes.io/auth-type]
      message: >-
        its class edge ignores nginx.ingress.kubernetes.io/auth-type, whitelist-source-range,
        which opens the site to all clients
      fix: &fix >-
        use a class that supports this, or replace it with a middleware of Traefik;
        the add-on traefik serves the class nginx, and many of its annotations, with the value `nginx: true`
    - severity: warning
      certainty: dead
      object: Ingress default/web
      field: metadata.annotations[nginx.ingress.kubernetes.io/rewrite-target]
      message: its class edge ignores nginx.ingress.kubernetes.io/rewrite-target, which changes the routing
      fix: *fix
- case: the default class, from the manifests
  input:
    - &without_class {<<: *ingress, spec: {}}
    - *traefik
  expected: [*error]
- case: the class nginx of ingress-nginx
  input: [{<<: *ingress, spec: {ingressClassName: nginx}}]
  cluster:
    - *traefik
    - &nginx {<<: *traefik, metadata: {name: nginx}, spec: {controller: k8s.io/ingress-nginx}}
  expected: []
- case: another class in the deprecated annotation
  input:
    - <<: *without_class
      metadata: {name: web, annotations: {kubernetes.io/ingress.class: nginx, nginx.ingress.kubernetes.io/auth-url: a}}
  cluster: [*traefik]
  expected: []
- case: a newer default class
  input: [*without_class]
  cluster:
    - *traefik
    - {<<: *nginx, metadata: {name: nginx, creationTimestamp: "2026-02-01T00:00:00Z", annotations: *default}}
  expected: []
- case: an update keeps an earlier default class
  input: [*without_class]
  cluster: [*traefik, *nginx, {<<: *ingress, spec: {ingressClassName: nginx}}]
  expected: []
- case: an unknown class
  input: [*ingress]
  expected: []
- case: a middleware
  input:
    - <<: *ingress
      metadata:
        name: web
        annotations:
          nginx.ingress.kubernetes.io/auth-type: basic
          traefik.ingress.kubernetes.io/router.middlewares: default-login@kubernetescrd
  cluster: [*traefik]
  expected: []
- case: tuning, and values that change nothing
  input:
    - <<: *ingress
      metadata:
        name: web
        annotations:
          nginx.ingress.kubernetes.io/proxy-body-size: 50m
          nginx.ingress.kubernetes.io/backend-protocol: HTTP
          nginx.ingress.kubernetes.io/rewrite-target: /api
          nginx.ingress.kubernetes.io/ssl-redirect: "false"
          nginx.ingress.kubernetes.io/enable-modsecurity: "false"
          nginx.ingress.kubernetes.io/whitelist-source-range: 0.0.0.0/0,::/0
          nginx.ingress.kubernetes.io/allowlist-source-range: 10.0.0.0/8, 0.0.0.0/0
  cluster: [*traefik]
  expected: []
- case: the own class does not advise the class nginx for what that loses, too
  input:
    - &six
      <<: *ingress
      metadata:
        name: web
        annotations:
          nginx.ingress.kubernetes.io/auth-tls-match-cn: CN=admin
          nginx.ingress.kubernetes.io/denylist-source-range: 0.0.0.0/0
          nginx.ingress.kubernetes.io/auth-snippet: a
          nginx.ingress.kubernetes.io/configuration-snippet: b
          nginx.ingress.kubernetes.io/server-snippet: c
          nginx.ingress.kubernetes.io/enable-modsecurity: "true"
  cluster: [*traefik]
  expected:
    - &clients
      <<: *error
      field: metadata.annotations[nginx.ingress.kubernetes.io/auth-tls-match-cn]
      message: >-
        its class edge ignores nginx.ingress.kubernetes.io/auth-tls-match-cn, denylist-source-range,
        which admits the clients that it should reject
      fix: &other use a class that supports this, or replace it with a middleware of Traefik
    - &snippets
      severity: warning
      certainty: dead
      object: Ingress default/web
      field: metadata.annotations[nginx.ingress.kubernetes.io/auth-snippet]
      message: >-
        its class edge ignores nginx.ingress.kubernetes.io/auth-snippet, configuration-snippet, server-snippet,
        which changes the routing
      fix: >-
        use a class that supports this, or replace it with a middleware of Traefik;
        Traefik's class nginx does not serve such an Ingress, unless `allowsnippetannotations` is set
    - &firewall
      <<: *snippets
      field: metadata.annotations[nginx.ingress.kubernetes.io/enable-modsecurity]
      message: >-
        its class edge ignores nginx.ingress.kubernetes.io/enable-modsecurity,
        which leaves the site without its web application firewall
      fix: *other
- case: the class nginx of the add-on loses six annotations
  input: [*six]
  cluster:
    - &addon {<<: *traefik, spec: {controller: quorum.kube/traefik-for-nginx}}
  expected:
    - <<: *clients
      fix: &own use an ingress controller that supports this, or do it in the application and remove the annotation
    - <<: *snippets
      message: >-
        its class edge does not serve an Ingress with nginx.ingress.kubernetes.io/auth-snippet, configuration-snippet,
        server-snippet, unless `allowsnippetannotations` is set
      fix: *own
    - {<<: *firewall, fix: *own}
- case: the class nginx of the add-on keeps a login and a rewrite
  input: [*ingress]
  cluster: [*addon]
  expected: []
- case: a real ingress-nginx loses nothing
  input: [*six]
  cluster: [{<<: *traefik, spec: {controller: k8s.io/ingress-nginx}}]
  expected: []
