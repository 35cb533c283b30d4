# A NoExecute taint of master-3 has evicted the pods of cart and db. Only cart may use another node.
---
time: '2027-01-04T19:16:12Z'
objects:
  - {kind: Node, metadata: {name: master-1, labels: {kubernetes.io/hostname: master-1}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - {kind: Node, metadata: {name: master-2, labels: {kubernetes.io/hostname: master-2}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - kind: Node
    metadata: {name: master-3, labels: {kubernetes.io/hostname: master-3}}
    spec: {taints: [{effect: NoExecute, key: maintenance, value: disks}]}
    status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}
  - kind: Deployment
    metadata: {name: cart, namespace: staged}
    spec:
      replicas: 1
      selector: {matchLabels: {app: cart}}
      template: {metadata: {labels: {app: cart}}, spec: {containers: [{name: main, image: 'quorum.invalid/web:1'}]}}
  - {kind: ReplicaSet, metadata: {name: cart-97f8b56cf, namespace: staged, ownerReferences: [{kind: Deployment, name: cart, controller: true}]}}
  - kind: StatefulSet
    metadata: {name: db, namespace: staged}
    spec:
      replicas: 1
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec: {nodeSelector: {kubernetes.io/hostname: master-3}, containers: [{name: main, image: 'quorum.invalid/web:1'}]}
  - kind: Pod
    metadata:
      name: cart-97f8b56cf-vfhrl
      namespace: staged
      ownerReferences: [{kind: ReplicaSet, name: cart-97f8b56cf, controller: true}]
      uid: 7500bd1f-47f3-4c9e-b6bc-e16c47c388dc
      creationTimestamp: '2027-01-04T19:16:06Z'
      labels: {app: cart, pod-template-hash: 97f8b56cf}
    spec: {nodeName: master-2, containers: [{name: main, image: 'quorum.invalid/web:1'}]}
    status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
  - kind: Pod
    metadata:
      name: db-0
      namespace: staged
      ownerReferences: [{kind: StatefulSet, name: db, controller: true}]
      uid: 28f02c88-43fb-4a79-b2b6-d6f7fd766b5a
      creationTimestamp: '2027-01-04T19:16:08Z'
      labels: {app: db}
    spec: {nodeSelector: {kubernetes.io/hostname: master-3}, containers: [{name: main, image: 'quorum.invalid/web:1'}]}
    status:
      phase: Pending
      conditions:
        - type: PodScheduled
          status: 'False'
          reason: Unschedulable
          message: >-
            0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match Pod's node affinity/selector. no new
            claims to deallocate, preemption: 0/3 nodes are available: 3 Preemption is not helpful for scheduling.
  - kind: Event
    involvedObject: {kind: Pod, name: cart-97f8b56cf-mvk47, namespace: staged}
    type: Normal
    reason: TaintManagerEviction
    message: Marking for deletion Pod staged/cart-97f8b56cf-mvk47
    count: 1
    lastTimestamp: '2027-01-04T19:16:06Z'
    source: {component: taint-eviction-controller}
  - kind: Event
    involvedObject: {kind: Pod, name: db-0, namespace: staged}
    type: Normal
    reason: TaintManagerEviction
    message: Marking for deletion Pod staged/db-0
    count: 2
    lastTimestamp: '2027-01-04T19:16:06Z'
    source: {component: taint-eviction-controller}
