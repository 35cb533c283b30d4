---
- case: a policy allows only the port of the metrics
  input:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: check}
      webhooks: [{clientConfig: {service: {namespace: default, name: web}}}]
    - apiVersion: v1
      kind: Service
      metadata: {name: web, labels: {app: web}}
      spec: {selector: {app: web}, ports: [{name: https, port: 443, targetPort: 9443}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, ports: [{name: hook, containerPort: 9443}]}]}
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec: {podSelector: {}, ingress: [{ports: [{port: 8080}]}]}
  expected:
    - severity: warning
      certainty: fragile
      object: ValidatingWebhookConfiguration /check
      field: webhooks[0].clientConfig.service
      message: >-
        unless another policy allows them, requests to Service web fail: NetworkPolicy web does not allow port
        9443/TCP of Pod web
      fix: add an ingress rule for port 9443/TCP of the pods
- case: the cluster denies all ingress to a new monitor
  input:
    - apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: web}
      spec: {selector: {matchLabels: {app: web}}, endpoints: [{port: https}]}
    - apiVersion: v1
      kind: Service
      metadata: {name: web, labels: {app: web}}
      spec: {selector: {app: web}, ports: [{name: https, port: 443, targetPort: 9443}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, ports: [{name: hook, containerPort: 9443}]}]}
  cluster:
    - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}
  expected:
    - severity: warning
      certainty: fragile
      object: ServiceMonitor default/web
      field: spec.endpoints[0].port
      message: >-
        unless another policy allows them, requests to Service web fail: NetworkPolicy deny does not allow port
        9443/TCP of Pod web
      fix: add an ingress rule for port 9443/TCP of the pods
- case: a policy of Cilium may allow it
  input:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: check}
      webhooks: [{clientConfig: {service: {namespace: default, name: web}}}]
    - apiVersion: v1
      kind: Service
      metadata: {name: web, labels: {app: web}}
      spec: {selector: {app: web}, ports: [{name: https, port: 443, targetPort: 9443}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, ports: [{name: hook, containerPort: 9443}]}]}
    - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {podSelector: {}}}
    - {apiVersion: cilium.io/v2, kind: CiliumNetworkPolicy, metadata: {name: web}}
  expected:
    - severity: note
      certainty: fragile
      object: ValidatingWebhookConfiguration /check
      field: webhooks[0].clientConfig.service
      message: >-
        unless another policy allows them, requests to Service web fail: NetworkPolicy web does not allow port
        9443/TCP of Pod web
      fix: add an ingress rule for port 9443/TCP of the pods
- case: another policy allows the port by its name
  input:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: check}
      webhooks: [{clientConfig: {service: {namespace: default, name: web}}}]
    - apiVersion: v1
      kind: Service
      metadata: {name: web, labels: {app: web}}
      spec: {selector: {app: web}, ports: [{name: https, port: 443, targetPort: 9443}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, ports: [{name: hook, containerPort: 9443}]}]}
    - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {podSelector: {}}}
  cluster:
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: hook}
      spec: {podSelector: {}, ingress: [{ports: [{port: hook}]}]}
  expected: []
- case: a rule without ports
  input:
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: check}
      webhooks: [{clientConfig: {service: {namespace: default, name: web}}}]
    - apiVersion: v1
      kind: Service
      metadata: {name: web, labels: {app: web}}
      spec: {selector: {app: web}, ports: [{name: https, port: 443, targetPort: 9443}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, ports: [{name: hook, containerPort: 9443}]}]}
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web}
      spec: {podSelector: {}, ingress: [{from: [{namespaceSelector: {}}]}]}
  expected: []
- case: one finding for the name and the number of a port
  input:
    - apiVersion: monitoring.coreos.com/v1
      kind: ServiceMonitor
      metadata: {name: web}
      spec: {selector: {}, endpoints: [{port: a}, {port: b}]}
    - apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec:
        selector: {app: web}
        ports: [{name: a, port: 80, targetPort: 8080}, {name: b, port: 81, targetPort: http}]
    - apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {containers: [{name: c, image: i, ports: [{name: http, containerPort: 8080}]}]}
    - {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}
  expected:
    - severity: warning
      certainty: fragile
      object: ServiceMonitor default/web
      field: spec.endpoints[0].port
      message: >-
        unless another policy allows them, requests to Service web fail: NetworkPolicy deny does not allow port
        8080/TCP of Pod web
      fix: add an ingress rule for port 8080/TCP of the pods
