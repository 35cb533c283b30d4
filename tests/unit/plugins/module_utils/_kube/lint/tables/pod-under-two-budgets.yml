---
- case: two budgets of the input
  input:
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: web}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: all}
      spec: {maxUnavailable: 1, selector: {}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: ""
      message: PodDisruptionBudgets all and web select the same pods, so every eviction fails and node drains hang
      fix: keep one budget, or make the selectors disjoint
- case: one of the input and one of the cluster
  input:
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: web}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
    - {kind: Pod, apiVersion: v1, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c}]}}
  cluster:
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: old, namespace: default}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
  expected:
    - severity: error
      certainty: blocked
      object: Pod default/web
      field: ""
      message: PodDisruptionBudgets old and web select the same pods, so every eviction fails and node drains hang
      fix: keep one budget, or make the selectors disjoint
- case: the input replaces the budget of the cluster, and a budget in another namespace
  input:
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: web}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: web, namespace: shop}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
    - {kind: Pod, apiVersion: v1, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c}]}}
  cluster:
    - kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: web, namespace: default}
      spec: {maxUnavailable: 2, selector: {matchLabels: {app: web}}}
  expected: []
- case: two budgets that select no pods
  input:
    - &budget
      kind: PodDisruptionBudget
      apiVersion: policy/v1
      metadata: {name: a}
      spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
    - {<<: *budget, metadata: {name: b}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
  expected: []
