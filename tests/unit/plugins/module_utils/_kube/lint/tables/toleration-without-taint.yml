---
- case: the taint has another value
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {containers: [{name: c}], tolerations: [{key: dedicated, value: bath, effect: NoSchedule}]}
  cluster:
    - kind: Node
      apiVersion: v1
      metadata: {name: node-1}
      spec: {taints: [{key: dedicated, value: batch, effect: NoSchedule}]}
  expected:
    - severity: note
      certainty: dead
      object: Pod default/web
      field: spec.tolerations[0]
      message: the toleration matches no taint of any node; a node has dedicated=batch:NoSchedule
      fix: correct or remove the toleration
- case: a taint of a node, every taint, and the taints of node conditions
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c}]
        tolerations:
          - {key: dedicated, value: batch, effect: NoSchedule}
          - {operator: Exists}
          - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
          - {key: node-role.kubernetes.io/control-plane, operator: Exists}
          - {key: CriticalAddonsOnly, operator: Exists}
  cluster:
    - kind: Node
      apiVersion: v1
      metadata: {name: node-1}
      spec: {taints: [{key: dedicated, value: batch, effect: NoSchedule}]}
  expected: []
- case: the nodes are unknown
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec: {containers: [{name: c}], tolerations: [{key: dedicated, value: bath, effect: NoSchedule}]}
  expected: []
