# The old pod has the host port that the new one needs.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: ingress-5f59759d6b-gk98g
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:21Z'
      labels: {app: ingress, pod-template-hash: 5f59759d6b}
      ownerReferences: [{kind: ReplicaSet, name: ingress-5f59759d6b, controller: true}]
    spec:
      nodeName: node-1
      nodeSelector: {kubernetes.io/hostname: node-1}
      containers: [{name: app, image: 'quorum.invalid/web:1', ports: [{containerPort: 8080, hostPort: 8088, protocol: TCP}]}]
    status:
      phase: Running
      conditions: [{type: Ready, status: 'True'}]
      containerStatuses: [{name: app, ready: true, restartCount: 0, state: {running: {}}}]
  - kind: Pod
    metadata:
      name: ingress-6d4696d9b4-mvhc5
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:51Z'
      labels: {app: ingress, pod-template-hash: 6d4696d9b4}
      ownerReferences: [{kind: ReplicaSet, name: ingress-6d4696d9b4, controller: true}]
    spec:
      nodeSelector: {kubernetes.io/hostname: node-1}
      containers: [{name: app, image: 'quorum.invalid/web:1', ports: [{containerPort: 8080, hostPort: 8088, protocol: TCP}]}]
    status:
      phase: Pending
      conditions:
        - type: PodScheduled
          status: 'False'
          reason: Unschedulable
          message: '0/5 nodes are available: 1 node(s) didn''t have free ports for the requested pod ports, 4 node(s)
            had untolerated taint(s). no new claims to deallocate, preemption: 0/5 nodes are available: 1 No preemption
            victims found for incoming pod, 4 Preemption is not helpful for scheduling.'
  - kind: Deployment
    metadata: {name: ingress, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: ingress}}
      template:
        metadata: {labels: {app: ingress}}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-1}
          containers: [{name: app, image: 'quorum.invalid/web:1', ports: [{containerPort: 8080, hostPort: 8088, protocol: TCP}]}]
      strategy: {rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}, type: RollingUpdate}
