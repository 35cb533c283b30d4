---
- case: the port of the pods
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {defaultBackend: {service: {name: web, port: {number: 8080}}}}
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
  expected:
    - severity: warning
      certainty: dead
      object: Ingress default/shop
      field: spec.defaultBackend.service.port
      message: 'Service web has no port 8080, so requests fail (its ports: 80)'
      fix: use a port of the Service, not of its pods
- case: a misspelled Service
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {defaultBackend: {service: {name: wbe, port: {number: 80}}}}
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
  expected:
    - severity: warning
      certainty: dead
      object: Ingress default/shop
      field: spec.defaultBackend.service.name
      message: Service default/wbe is not in the manifests (did you mean "web"?); without it, requests fail
      fix: add the Service, or correct the name
- case: the default port of a webhook
  input:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: check}
      webhooks: [{clientConfig: {service: {namespace: default, name: web}}}]
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
  expected:
    - severity: warning
      certainty: dead
      object: ValidatingWebhookConfiguration /check
      field: webhooks[0].clientConfig.service.port
      message: 'Service web has no port 443, so requests fail (its ports: 80)'
      fix: use a port of the Service, not of its pods
- case: a named port in the cluster
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {defaultBackend: {service: {name: web, port: {name: http}}}}
  cluster:
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {selector: {app: web}, ports: [{port: 80, name: http}]}
  expected: []
- case: a route to a Service that the cluster lacks
  input:
    - apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: web, namespace: shop}
      spec: {rules: [{backendRefs: [{name: api, port: 80}, {name: old, port: 80, weight: 0}]}]}
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [Service]}
  expected:
    - severity: warning
      certainty: dead
      object: HTTPRoute shop/web
      field: spec.rules[0].backendRefs[0].name
      message: Service shop/api does not exist; without it, requests fail
      fix: add the Service, or correct the name
- case: a webhook that may fail until a later release adds its Service
  input:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: check}
      webhooks: [{failurePolicy: Ignore, clientConfig: {service: {namespace: default, name: web}}}]
  cluster:
    - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [Service]}
  expected:
    - severity: note
      certainty: dead
      object: ValidatingWebhookConfiguration /check
      field: webhooks[0].clientConfig.service.name
      message: Service default/web does not exist; without it, requests fail
      fix: add the Service, or correct the name
- case: the Service has lost a suffix
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {rules: [{http: {paths: [{backend: {service: {name: web-service, port: {number: 80}}}}]}}]}
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}
  expected:
    - severity: warning
      certainty: dead
      object: Ingress default/shop
      field: spec.rules[0].http.paths[0].backend.service.name
      message: >-
        Service default/web-service is not in the manifests (did you mean "web", to which nothing refers?); without
        it, requests fail
      fix: add the Service, or correct the name
- case: one of two paths has the old name
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec:
        rules:
          - http:
              paths:
                - {backend: {service: {name: web, port: {number: 80}}}}
                - {backend: {service: {name: web-service, port: {number: 80}}}}
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}
  expected:
    - severity: warning
      certainty: dead
      object: Ingress default/shop
      field: spec.rules[0].http.paths[1].backend.service.name
      message: Service default/web-service is not in the manifests (did you mean "web"?); without it, requests fail
      fix: add the Service, or correct the name
- case: the only Service without a route has the port
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {rules: [{http: {paths: [{backend: {service: {name: store, port: {number: 80}}}}]}}]}
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}
    - {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {ports: [{port: 5432}]}}
  expected:
    - severity: warning
      certainty: dead
      object: Ingress default/shop
      field: spec.rules[0].http.paths[0].backend.service.name
      message: >-
        Service default/store is not in the manifests (did you mean "web", to which nothing refers?); without it,
        requests fail
      fix: add the Service, or correct the name
- case: the Service with a related name has its route
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec:
        rules:
          - http:
              paths:
                - {backend: {service: {name: web, port: {number: 80}}}}
                - {backend: {service: {name: web-api, port: {number: 80}}}}
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}
  expected:
    - severity: note
      certainty: dead
      object: Ingress default/shop
      field: spec.rules[0].http.paths[1].backend.service.name
      message: Service default/web-api is not in the manifests (did you mean "web"?); without it, requests fail
      fix: add the Service, or correct the name
- case: the Service is in another namespace
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {rules: [{http: {paths: [{backend: {service: {name: web, port: {number: 80}}}}]}}]}
    - {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {ports: [{port: 80}]}}
  expected:
    - severity: warning
      certainty: dead
      object: Ingress default/shop
      field: spec.rules[0].http.paths[0].backend.service.name
      message: Service default/web is not in the manifests, but Service shop/web exists; without it, requests fail
      fix: pass -n shop if you apply it there, or set metadata.namespace in Ingress shop
- case: an operator does not excuse the old name of a Service
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop}
      spec: {rules: [{http: {paths: [{backend: {service: {name: web-service, port: {number: 80}}}}]}}]}
    - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}
    - {apiVersion: databases.example.com/v1, kind: Cluster, metadata: {name: db}}
  expected:
    - severity: warning
      certainty: dead
      object: Ingress default/shop
      field: spec.rules[0].http.paths[0].backend.service.name
      message: >-
        Service default/web-service is not in the manifests (did you mean "web", to which nothing refers?); without
        it, requests fail
      fix: add the Service, or correct the name
- case: the Service in another namespace has its own route
  input:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: site}
      spec: {rules: [{http: {paths: [{backend: {service: {name: web, port: {number: 80}}}}]}}]}
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: shop, namespace: shop}
      spec: {rules: [{http: {paths: [{backend: {service: {name: web, port: {number: 80}}}}]}}]}
    - {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {ports: [{port: 80}]}}
  expected: []
