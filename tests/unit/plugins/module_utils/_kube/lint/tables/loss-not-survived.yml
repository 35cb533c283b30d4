---
- case: the worse of two losses is reported
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
  survival:
    - lost: [node-1]
      lost_nodes: [node-1]
      displaced: 1
      unplaced:
        - kind: Deployment
          namespace: default
          name: web
          pod: web-0
          message: "0/2 nodes are available: 2 Insufficient cpu."
    - lost: [node-2]
      lost_nodes: [node-2]
      displaced: 2
      unplaced:
        - kind: Deployment
          namespace: default
          name: web
          pod: web-1
          message: "0/2 nodes are available: 2 Insufficient memory."
        - kind: Deployment
          namespace: default
          name: web
          pod: web-2
          message: "0/2 nodes are available: 2 Insufficient memory."
    - {lost: [node-3], lost_nodes: [node-3], displaced: 0, unplaced: []}
  expected:
    - severity: warning
      certainty: fragile
      object: Deployment default/web
      field: ""
      message: "losing node-2 leaves 2 pods unschedulable (2 of 3 scenarios fail): 0/2 nodes are available: 2 Insufficient memory."
      fix: add capacity on other nodes, relax the scheduling constraints, or run fewer replicas
- case: every loss is survived, or the affected pods are not in the input
  input:
    - kind: Deployment
      apiVersion: apps/v1
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c}]}}
  survival:
    - {lost: [node-1], lost_nodes: [node-1], displaced: 1, unplaced: []}
    - lost: [node-2]
      lost_nodes: [node-2]
      displaced: 1
      unplaced: [{kind: ReplicaSet, namespace: default, name: other, pod: other-0, message: 0/2 nodes are available.}]
  expected: []
