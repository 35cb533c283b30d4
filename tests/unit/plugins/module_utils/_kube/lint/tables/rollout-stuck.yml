---
- case: stuck during the rollout, and before it
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: large}
      spec:
        replicas: 2
        selector: {matchLabels: {app: large}}
        template: {metadata: {labels: {app: large}}, spec: {containers: [{name: c}]}}
  rollouts:
    - kind: Deployment
      namespace: default
      name: web
      surge: 1
      unavailable: 0
      updated: 0
      desired: 2
      stuck: during
      message: "0/2 nodes are available: 2 node(s) didn't match pod anti-affinity rules."
    - kind: Deployment
      namespace: default
      name: large
      surge: 1
      unavailable: 0
      updated: 0
      desired: 2
      stuck: before
      message: "0/2 nodes are available: 2 Insufficient cpu."
  expected:
    - severity: error
      certainty: blocked
      object: Deployment default/web
      field: spec.strategy
      message: >-
        the rollout hangs after 0 of 2 pods (maxSurge 1, maxUnavailable 0): 0/2 nodes are available: 2 node(s) didn't
        match pod anti-affinity rules.
      fix: add capacity for one more pod, or raise spec.strategy.rollingUpdate.maxUnavailable
    - severity: error
      certainty: blocked
      object: Deployment default/large
      field: spec.strategy
      message: "the workload (replicas: 2) does not fit even before the rollout: 0/2 nodes are available: 2 Insufficient cpu."
      fix: add capacity for one more pod, or raise spec.strategy.rollingUpdate.maxUnavailable
- case: it finishes, or it is a workload of the cluster
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 2
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
  rollouts:
    - kind: Deployment
      namespace: default
      name: web
      surge: 1
      unavailable: 0
      updated: 2
      desired: 2
      stuck: ""
      message: ""
    - kind: Deployment
      namespace: default
      name: other
      surge: 1
      unavailable: 0
      updated: 0
      desired: 2
      stuck: during
      message: 0/2 nodes are available.
  expected: []
