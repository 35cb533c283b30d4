# The kubelet of master-3 was restarted with an eviction threshold above the free space of its disk.
---
time: '2027-01-02T04:42:48Z'
objects:
  - kind: Node
    metadata: {name: master-3, labels: {kubernetes.io/hostname: master-3}}
    spec: {taints: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}, {key: node.kubernetes.io/disk-pressure, effect: NoSchedule}]}
    status:
      allocatable: {cpu: '2', memory: 20247268Ki, pods: '110'}
      conditions: [{type: DiskPressure, status: 'True', reason: KubeletHasDiskPressure, message: kubelet has disk pressure}]
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: cart-b8c7fdfb5-8jfj4
      namespace: apps
      creationTimestamp: '2027-01-02T04:41:52Z'
      labels: {app: cart, pod-template-hash: b8c7fdfb5}
      ownerReferences: [{kind: ReplicaSet, name: cart-b8c7fdfb5, controller: true}]
    spec:
      nodeSelector: {kubernetes.io/hostname: master-3}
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
  - kind: Pod
    metadata:
      name: cart-b8c7fdfb5-w9xtc
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:22Z'
      labels: {app: cart, pod-template-hash: b8c7fdfb5}
      ownerReferences: [{kind: ReplicaSet, name: cart-b8c7fdfb5, controller: true}]
    spec:
      nodeName: master-3
      nodeSelector: {kubernetes.io/hostname: master-3}
      containers: [{name: app, image: 'quorum.invalid/web:1'}]
      tolerations: [{effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists}]
    status:
      phase: Failed
      reason: Evicted
      message: 'Pod was rejected: The node had condition: [DiskPressure]. '
      conditions: [{type: Ready, status: 'False'}]
      containerStatuses: [{name: app, ready: false, restartCount: 0, state: {terminated: {reason: Error, exitCode: 143, finishedAt: '2027-01-02T04:41:47Z'}}}]
  - kind: Deployment
    metadata: {name: cart, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: cart}}
      template:
        metadata: {labels: {app: cart}}
        spec:
          nodeSelector: {kubernetes.io/hostname: master-3}
          containers: [{name: app, image: 'quorum.invalid/web:1'}]
          tolerations: [{effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists}]
  - kind: Event
    involvedObject: {kind: Pod, namespace: apps, name: cart-b8c7fdfb5-w9xtc}
    type: Warning
    reason: Evicted
    count: 1
    lastTimestamp: '2027-01-02T04:41:46Z'
    message: 'The node had condition: [DiskPressure]. '
