---
- case: a node role, and an unknown label under kubernetes.io
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c}]
        nodeSelector: {node-role.kubernetes.io/worker: ""}
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - matchExpressions:
                    - {key: kubernetes.io/role, operator: In, values: [node]}
                    - {key: kubernetes.io/lost, operator: DoesNotExist}
  expected:
    - severity: note
      certainty: style
      object: Pod default/web
      field: spec.nodeSelector[node-role.kubernetes.io/worker]
      message: kubelets may not set the label node-role.kubernetes.io/worker, so nodes lack it until an administrator adds it
      fix: label the nodes through the API, for example with kubectl label
    - severity: note
      certainty: style
      object: Pod default/web
      field: spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].key
      message: kubelets may not set the label kubernetes.io/role, so nodes lack it until an administrator adds it
      fix: label the nodes through the API, for example with kubectl label
- case: kubelet labels, administrator labels, third-party labels, and one that a node has
  input:
    - kind: Pod
      apiVersion: v1
      metadata: {name: web}
      spec:
        containers: [{name: c}]
        nodeSelector:
          kubernetes.io/os: linux
          topology.kubernetes.io/zone: a
          node.kubernetes.io/instance-type: large
          feature.node.kubernetes.io/gpu: "true"
          node-restriction.kubernetes.io/trusted: "true"
          example.com/rack: "1"
          disk: ssd
          node-role.kubernetes.io/worker: ""
  cluster:
    - {kind: Node, apiVersion: v1, metadata: {name: node-1, labels: {node-role.kubernetes.io/worker: ""}}}
  expected: []
