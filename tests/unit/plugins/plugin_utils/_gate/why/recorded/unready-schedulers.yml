# All schedulers have lost their rights, and have restarted.
---
time: '2027-01-04T19:18:56Z'
objects:
  - {kind: Node, metadata: {name: master-1, labels: {kubernetes.io/hostname: master-1}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - {kind: Node, metadata: {name: master-2, labels: {kubernetes.io/hostname: master-2}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - {kind: Node, metadata: {name: master-3, labels: {kubernetes.io/hostname: master-3}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - kind: Deployment
    metadata: {name: hello, namespace: staged}
    spec:
      replicas: 1
      selector: {matchLabels: {app: hello}}
      template: {metadata: {labels: {app: hello}}, spec: {containers: [{name: main, image: 'quorum.invalid/web:1'}]}}
  - {kind: ReplicaSet, metadata: {name: hello-66c6c5db47, namespace: staged, ownerReferences: [{kind: Deployment, name: hello, controller: true}]}}
  - kind: Pod
    metadata:
      name: kube-scheduler-master-1
      namespace: kube-system
      ownerReferences: [{kind: Node, name: master-1, controller: true}]
      uid: ffc8c7ca-7943-4ab4-8803-a2a376a8facb
      creationTimestamp: '2027-01-04T19:04:54Z'
      labels: {component: kube-scheduler}
      annotations: {kubernetes.io/config.mirror: 807a9671d087da8e4779ca042f6c3e30}
    spec:
      nodeName: master-1
      priority: 2000001000
      priorityClassName: system-node-critical
      containers: [{name: kube-scheduler, image: 'registry.k8s.io/kube-scheduler:v1.34.3', resources: {requests: {cpu: 100m}}}]
    status:
      phase: Running
      conditions: [{type: Ready, status: 'False', reason: ContainersNotReady, message: 'containers with unready status: [kube-scheduler]'}]
      containerStatuses: [{name: kube-scheduler, ready: false, state: {running: {}}}]
  - kind: Pod
    metadata:
      name: kube-scheduler-master-2
      namespace: kube-system
      ownerReferences: [{kind: Node, name: master-2, controller: true}]
      uid: 7af7fb88-0f0d-42c7-af17-073f3fd2a4eb
      creationTimestamp: '2027-01-04T19:05:13Z'
      labels: {component: kube-scheduler}
      annotations: {kubernetes.io/config.mirror: 4e23bd6f9a605ccccc4a24b80c91b284}
    spec:
      nodeName: master-2
      priority: 2000001000
      priorityClassName: system-node-critical
      containers: [{name: kube-scheduler, image: 'registry.k8s.io/kube-scheduler:v1.34.3', resources: {requests: {cpu: 100m}}}]
    status:
      phase: Running
      conditions: [{type: Ready, status: 'False', reason: ContainersNotReady, message: 'containers with unready status: [kube-scheduler]'}]
      containerStatuses: [{name: kube-scheduler, ready: false, state: {running: {}}}]
  - kind: Pod
    metadata:
      name: kube-scheduler-master-3
      namespace: kube-system
      ownerReferences: [{kind: Node, name: master-3, controller: true}]
      uid: 577db08d-7385-4dfd-ba37-26895195013a
      creationTimestamp: '2027-01-04T19:05:24Z'
      labels: {component: kube-scheduler}
      annotations: {kubernetes.io/config.mirror: ec2b091d3653501f2bba44ce9dbf7b0b}
    spec:
      nodeName: master-3
      priority: 2000001000
      priorityClassName: system-node-critical
      containers: [{name: kube-scheduler, image: 'registry.k8s.io/kube-scheduler:v1.34.3', resources: {requests: {cpu: 100m}}}]
    status:
      phase: Running
      conditions: [{type: Ready, status: 'False', reason: ContainersNotReady, message: 'containers with unready status: [kube-scheduler]'}]
      containerStatuses: [{name: kube-scheduler, ready: false, state: {running: {}}}]
  - kind: Pod
    metadata:
      name: hello-66c6c5db47-6zfwb
      namespace: staged
      ownerReferences: [{kind: ReplicaSet, name: hello-66c6c5db47, controller: true}]
      uid: 3f66b7b9-00be-47ff-aea9-66d8bb211ae8
      creationTimestamp: '2027-01-04T19:18:46Z'
      labels: {app: hello, pod-template-hash: 66c6c5db47}
    spec: {containers: [{name: main, image: 'quorum.invalid/web:1'}]}
    status: {phase: Pending}
