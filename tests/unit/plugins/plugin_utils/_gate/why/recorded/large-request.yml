# The pod requests more CPUs than any node has.
---
time: '2027-01-02T04:42:48Z'
objects:
  - kind: Node
    metadata: {name: master-1, labels: {kubernetes.io/hostname: master-1}}
    spec: {taints: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]}
    status: {allocatable: {cpu: '2', memory: 20247268Ki, pods: '110'}}
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: large-64cfbcb4cd-52prc
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:28Z'
      labels: {app: large, pod-template-hash: 64cfbcb4cd}
      ownerReferences: [{kind: ReplicaSet, name: large-64cfbcb4cd, controller: true}]
    spec: {containers: [{name: app, image: 'quorum.invalid/web:1', resources: {requests: {cpu: '16'}}}]}
    status:
      phase: Pending
      conditions:
        - type: PodScheduled
          status: 'False'
          reason: Unschedulable
          message: '0/5 nodes are available: 1 Insufficient cpu, 4 node(s) had untolerated taint(s). no new claims
            to deallocate, preemption: 0/5 nodes are available: 5 Preemption is not helpful for scheduling.'
  - kind: Deployment
    metadata: {name: large, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: large}}
      template: {metadata: {labels: {app: large}}, spec: {containers: [{name: app, image: 'quorum.invalid/web:1', resources: {requests: {cpu: '16'}}}]}}
