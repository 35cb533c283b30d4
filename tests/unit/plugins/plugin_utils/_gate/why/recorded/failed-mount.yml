# A volume names a ConfigMap that does not exist.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: mount-7cfd47b586-sk6fs
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:28Z'
      labels: {app: mount, pod-template-hash: 7cfd47b586}
      ownerReferences: [{kind: ReplicaSet, name: mount-7cfd47b586, controller: true}]
    spec: {nodeName: node-1, nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
    status:
      phase: Pending
      conditions: [{type: Ready, status: 'False'}]
      containerStatuses: [{name: app, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]
  - kind: Deployment
    metadata: {name: mount, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: mount}}
      template:
        metadata: {labels: {app: mount}}
        spec: {nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
  - kind: Event
    involvedObject: {kind: Pod, namespace: apps, name: mount-7cfd47b586-sk6fs}
    type: Warning
    reason: FailedMount
    count: 10
    lastTimestamp: '2027-01-02T04:42:41Z'
    message: 'MountVolume.SetUp failed for volume "data" : configmap "app-config" not found'
