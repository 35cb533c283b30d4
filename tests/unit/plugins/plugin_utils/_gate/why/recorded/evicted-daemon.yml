# The pod of a DaemonSet has written more than the sizeLimit of its emptyDir. The controller has deleted it.
---
time: '2027-01-04T19:18:05Z'
objects:
  - {kind: Node, metadata: {name: master-1, labels: {kubernetes.io/hostname: master-1}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - {kind: Node, metadata: {name: master-2, labels: {kubernetes.io/hostname: master-2}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - {kind: Node, metadata: {name: master-3, labels: {kubernetes.io/hostname: master-3}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - kind: DaemonSet
    metadata: {name: shipper, namespace: staged}
    spec:
      selector: {matchLabels: {app: shipper}}
      template:
        metadata: {labels: {app: shipper}}
        spec: {nodeSelector: {kubernetes.io/hostname: master-1}, containers: [{name: main, image: 'quorum.invalid/web:1'}]}
  - kind: Pod
    metadata:
      name: shipper-mjrrn
      namespace: staged
      ownerReferences: [{kind: DaemonSet, name: shipper, controller: true}]
      uid: 671d3ff0-c668-4656-aa05-0bfdc4d991cd
      creationTimestamp: '2027-01-04T19:18:05Z'
      labels: {app: shipper}
    spec: {nodeName: master-1, nodeSelector: {kubernetes.io/hostname: master-1}, containers: [{name: main, image: 'quorum.invalid/web:1'}]}
    status:
      phase: Pending
      conditions: [{type: Ready, status: 'False', reason: ContainersNotReady, message: 'containers with unready status: [main]'}]
      containerStatuses: [{name: main, ready: false, state: {waiting: {reason: ContainerCreating}}}]
  - kind: Event
    involvedObject: {kind: Pod, name: shipper-v66zf, namespace: staged, uid: c24d6043-c468-4098-aaa0-52fdacee3ca4}
    type: Warning
    reason: Evicted
    message: 'Usage of EmptyDir volume "buffer" exceeds the limit "5Mi". '
    count: 1
    lastTimestamp: '2027-01-04T19:18:02Z'
    source: {component: kubelet, host: master-1}
  - kind: Event
    involvedObject: {kind: DaemonSet, name: shipper, namespace: staged, uid: 89134d0f-8527-46a9-9a60-b2cc514e983e}
    type: Warning
    reason: FailedDaemonPod
    message: 'Found failed daemon pod staged/shipper-v66zf on node master-1, will try to kill it'
    count: 1
    lastTimestamp: '2027-01-04T19:18:05Z'
    source: {component: daemonset-controller}
