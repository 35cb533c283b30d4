# The pod of solver was resized to more than its node has, and that of render to more than is free.
---
time: '2027-01-04T19:16:51Z'
objects:
  - {kind: Node, metadata: {name: master-1, labels: {kubernetes.io/hostname: master-1}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - {kind: Node, metadata: {name: master-2, labels: {kubernetes.io/hostname: master-2}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - {kind: Node, metadata: {name: master-3, labels: {kubernetes.io/hostname: master-3}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - kind: Deployment
    metadata: {name: render, namespace: staged}
    spec:
      replicas: 1
      selector: {matchLabels: {app: render}}
      template: {metadata: {labels: {app: render}}, spec: {containers: [{name: main, image: 'quorum.invalid/web:1', resources: {requests: {cpu: 100m}}}]}}
  - kind: Deployment
    metadata: {name: solver, namespace: staged}
    spec:
      replicas: 1
      selector: {matchLabels: {app: solver}}
      template: {metadata: {labels: {app: solver}}, spec: {containers: [{name: main, image: 'quorum.invalid/web:1', resources: {requests: {cpu: 100m}}}]}}
  - {kind: ReplicaSet, metadata: {name: render-67545cf684, namespace: staged, ownerReferences: [{kind: Deployment, name: render, controller: true}]}}
  - {kind: ReplicaSet, metadata: {name: solver-64fd587d89, namespace: staged, ownerReferences: [{kind: Deployment, name: solver, controller: true}]}}
  - kind: Pod
    metadata:
      name: render-67545cf684-45v6w
      namespace: staged
      ownerReferences: [{kind: ReplicaSet, name: render-67545cf684, controller: true}]
      uid: b960a32c-ba96-4b5c-99f1-fa11042889e9
      creationTimestamp: '2027-01-04T19:16:40Z'
      labels: {app: render, pod-template-hash: 67545cf684}
    spec: {nodeName: master-3, containers: [{name: main, image: 'quorum.invalid/web:1', resources: {requests: {cpu: 1900m}}}]}
    status:
      phase: Running
      conditions:
        - type: PodResizePending
          status: 'True'
          reason: Deferred
          message: 'Node didn''t have enough resource: cpu, requested: 1900, used: 650, capacity: 2000'
        - {type: Ready, status: 'True'}
  - kind: Pod
    metadata:
      name: solver-64fd587d89-v2tzg
      namespace: staged
      ownerReferences: [{kind: ReplicaSet, name: solver-64fd587d89, controller: true}]
      uid: 698c4bc1-f929-444b-9138-56b2695b495e
      creationTimestamp: '2027-01-04T19:16:40Z'
      labels: {app: solver, pod-template-hash: 64fd587d89}
    spec: {nodeName: master-2, containers: [{name: main, image: 'quorum.invalid/web:1', resources: {requests: {cpu: '16'}}}]}
    status:
      phase: Running
      conditions:
        - {type: PodResizePending, status: 'True', reason: Infeasible, message: 'Node didn''t have enough capacity: cpu, requested: 16000, capacity: 2000'}
        - {type: Ready, status: 'True'}
