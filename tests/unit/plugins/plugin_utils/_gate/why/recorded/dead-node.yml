# node-2 has lost power, with the only pod of a StatefulSet.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Node
    metadata: {name: node-2, labels: {kubernetes.io/hostname: node-2}}
    spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoSchedule}, {key: node.kubernetes.io/unreachable, effect: NoExecute}]}
    status:
      allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}
      conditions: [{type: Ready, status: Unknown, reason: NodeStatusUnknown, message: Kubelet stopped posting node status.}]
  - kind: Pod
    metadata:
      name: db-0
      namespace: apps
      deletionTimestamp: '2027-01-02T04:37:38Z'
      creationTimestamp: '2027-01-02T04:36:22Z'
      labels: {app: db, apps.kubernetes.io/pod-index: '0', controller-revision-hash: db-587c444f95, statefulset.kubernetes.io/pod-name: db-0}
      ownerReferences: [{kind: StatefulSet, name: db, controller: true}]
    spec: {nodeName: node-2, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
    status:
      phase: Running
      conditions: [{type: Ready, status: 'False'}]
      containerStatuses: [{name: app, ready: true, restartCount: 0, state: {running: {}}}]
  - kind: StatefulSet
    metadata: {name: db, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: db}}
      template: {metadata: {labels: {app: db}}, spec: {containers: [{name: app, image: 'quorum.invalid/web:1'}]}}
