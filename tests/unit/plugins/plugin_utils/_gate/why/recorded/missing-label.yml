# No node has the label that the pod selects.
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
      name: selector-74588fd88b-lgqfv
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:29Z'
      labels: {app: selector, pod-template-hash: 74588fd88b}
      ownerReferences: [{kind: ReplicaSet, name: selector-74588fd88b, controller: true}]
    spec: {nodeSelector: {disk: ssd}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
    status:
      phase: Pending
      conditions:
        - type: PodScheduled
          status: 'False'
          reason: Unschedulable
          message: '0/5 nodes are available: 1 node(s) didn''t match Pod''s node affinity/selector, 4 node(s) had
            untolerated taint(s). no new claims to deallocate, preemption: 0/5 nodes are available: 5 Preemption
            is not helpful for scheduling.'
  - kind: Deployment
    metadata: {name: selector, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: selector}}
      template: {metadata: {labels: {app: selector}}, spec: {nodeSelector: {disk: ssd}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}}
