---
- case: a key of an aggregation rule
  input:
    - kind: ClusterRole
      apiVersion: rbac.authorization.k8s.io/v1
      metadata: {name: all}
      aggregationRule: {clusterRoleSelectors: [{matchLabels: {to-monitorng: 'true'}}, {matchLabels: {to-other: 'true'}}]}
  cluster:
    - {kind: ClusterRole, apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: a, labels: {to-monitoring: 'true'}}}
  expected:
    - severity: warning
      certainty: dead
      object: ClusterRole /all
      field: aggregationRule.clusterRoleSelectors[0]
      message: no known ClusterRole has the label to-monitorng (did you mean "to-monitoring"?)
      fix: correct the selector, or the label
- case: a namespace that a webhook should exclude
  input:
    - kind: ValidatingWebhookConfiguration
      apiVersion: admissionregistration.k8s.io/v1
      metadata: {name: a}
      webhooks:
        - namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-sytem]}]}
  expected:
    - severity: warning
      certainty: dead
      object: ValidatingWebhookConfiguration /a
      field: webhooks[0].namespaceSelector
      message: no known Namespace has the label kubernetes.io/metadata.name=kube-sytem (did you mean "kube-system"?)
      fix: correct the selector, or the label
- case: a webhook waits for objects that opt in
  input:
    - kind: MutatingWebhookConfiguration
      apiVersion: admissionregistration.k8s.io/v1
      metadata: {name: a, labels: {app: injector}}
      webhooks: [{namespaceSelector: {matchLabels: {injection: enabled}}, objectSelector: {matchLabels: {app: web}}}]
  expected: []
