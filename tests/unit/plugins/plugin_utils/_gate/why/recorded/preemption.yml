# The scheduler has preempted the pod of api for import. Its replacement runs, and api-gateway was not affected.
---
time: '2027-01-04T19:15:52Z'
objects:
  - {kind: Node, metadata: {name: master-1, labels: {kubernetes.io/hostname: master-1}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - {kind: Node, metadata: {name: master-2, labels: {kubernetes.io/hostname: master-2}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - {kind: Node, metadata: {name: master-3, labels: {kubernetes.io/hostname: master-3}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - kind: Deployment
    metadata: {name: api, namespace: staged}
    spec:
      replicas: 1
      selector: {matchLabels: {app: api}}
      template: {metadata: {labels: {app: api}}, spec: {containers: [{name: main, image: 'quorum.invalid/web:1', resources: {requests: {memory: 11863Mi}}}]}}
  - kind: Deployment
    metadata: {name: api-gateway, namespace: staged}
    spec:
      replicas: 1
      selector: {matchLabels: {app: api-gateway}}
      template: {metadata: {labels: {app: api-gateway}}, spec: {containers: [{name: main, image: 'quorum.invalid/web:1'}]}}
  - {kind: ReplicaSet, metadata: {name: api-565c4f548b, namespace: staged, ownerReferences: [{kind: Deployment, name: api, controller: true}]}}
  - kind: ReplicaSet
    metadata: {name: api-gateway-5cf7b54c64, namespace: staged, ownerReferences: [{kind: Deployment, name: api-gateway, controller: true}]}
  - kind: Pod
    metadata:
      name: api-565c4f548b-8j4kd
      namespace: staged
      ownerReferences: [{kind: ReplicaSet, name: api-565c4f548b, controller: true}]
      uid: 9922d6d2-3caf-4ebc-b5a0-a0c73d4c61f3
      creationTimestamp: '2027-01-04T19:15:49Z'
      labels: {app: api, pod-template-hash: 565c4f548b}
    spec: {nodeName: master-1, containers: [{name: main, image: 'quorum.invalid/web:1', resources: {requests: {memory: 11863Mi}}}]}
    status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
  - kind: Pod
    metadata:
      name: api-gateway-5cf7b54c64-shh86
      namespace: staged
      ownerReferences: [{kind: ReplicaSet, name: api-gateway-5cf7b54c64, controller: true}]
      uid: e200d2a9-0e5f-4251-9eae-3a522abf3dd8
      creationTimestamp: '2027-01-04T19:15:46Z'
      labels: {app: api-gateway, pod-template-hash: 5cf7b54c64}
    spec: {nodeName: master-3, containers: [{name: main, image: 'quorum.invalid/web:1'}]}
    status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
  - kind: Pod
    metadata: {name: import, namespace: staged, uid: d042cc37-3ed7-4ae6-b2b1-f1c573e123ad, creationTimestamp: '2027-01-04T19:15:49Z', labels: {run: import}}
    spec:
      nodeName: master-2
      nodeSelector: {kubernetes.io/hostname: master-2}
      priority: 1000
      priorityClassName: staged-urgent
      containers: [{name: main, image: 'quorum.invalid/web:1', resources: {requests: {memory: 11863Mi}}}]
    status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
  - kind: Event
    involvedObject: {kind: Pod, name: api-565c4f548b-8sld2, namespace: staged, uid: 7697fc96-98fe-4318-a9d8-d1b98e7e641e}
    type: Normal
    reason: Preempted
    message: Preempted by pod d042cc37-3ed7-4ae6-b2b1-f1c573e123ad on node master-2
    eventTime: '2027-01-04T19:15:49.192109Z'
