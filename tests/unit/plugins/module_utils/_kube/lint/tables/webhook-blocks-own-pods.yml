---
- case: all pods
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: guard, labels: {app: guard}}
      spec: {containers: [{name: guard, image: guard}]}
    - apiVersion: v1
      kind: Service
      metadata: {name: guard}
      spec: {selector: {app: guard}, ports: [{port: 443}]}
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: guard}
      webhooks:
        - name: guard.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {name: guard, namespace: default}}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  expected:
    - severity: warning
      certainty: fragile
      object: ValidatingWebhookConfiguration /guard
      field: webhooks[0]
      message: the webhook must admit its own pods (Pod guard), so if none runs, none starts
      fix: "exclude these pods with namespaceSelector or objectSelector, or set failurePolicy: Ignore"
- case: only evictions
  input:
    - apiVersion: v1
      kind: Pod
      metadata: {name: guard, labels: {app: guard}}
      spec: {containers: [{name: guard, image: guard}]}
    - apiVersion: v1
      kind: Service
      metadata: {name: guard}
      spec: {selector: {app: guard}, ports: [{port: 443}]}
    - apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: guard}
      webhooks:
        - name: guard.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {name: guard, namespace: default}}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods/eviction]}]
  expected: []
