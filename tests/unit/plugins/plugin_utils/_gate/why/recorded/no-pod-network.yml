# master-2 has no CNI configuration, and the pod selects it.
---
time: '2027-01-02T04:42:48Z'
objects:
  - kind: Node
    metadata: {name: master-2, labels: {kubernetes.io/hostname: master-2}}
    spec:
      taints:
        - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
        - {key: node.kubernetes.io/not-ready, effect: NoSchedule}
        - {key: node.kubernetes.io/not-ready, effect: NoExecute}
    status:
      allocatable: {cpu: '2', memory: 20247268Ki, pods: '110'}
      conditions:
        - type: Ready
          status: 'False'
          reason: KubeletNotReady
          message: 'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network
            plugin returns error: cni plugin not initialized'
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: no-network-76fd49c68b-d9h8c
      namespace: apps
      creationTimestamp: '2027-01-02T04:37:29Z'
      labels: {app: no-network, pod-template-hash: 76fd49c68b}
      ownerReferences: [{kind: ReplicaSet, name: no-network-76fd49c68b, controller: true}]
    spec:
      nodeSelector: {kubernetes.io/hostname: master-2}
      containers: [{name: app, image: 'quorum.invalid/web:1'}]
      tolerations: [{effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists}]
    status:
      phase: Pending
      conditions:
        - type: PodScheduled
          status: 'False'
          reason: Unschedulable
          message: '0/5 nodes are available: 2 node(s) didn''t match Pod''s node affinity/selector, 3 node(s) had
            untolerated taint(s). no new claims to deallocate, preemption: 0/5 nodes are available: 5 Preemption
            is not helpful for scheduling.'
  - kind: Deployment
    metadata: {name: no-network, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: no-network}}
      template:
        metadata: {labels: {app: no-network}}
        spec:
          nodeSelector: {kubernetes.io/hostname: master-2}
          containers: [{name: app, image: 'quorum.invalid/web:1'}]
          tolerations: [{effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists}]
