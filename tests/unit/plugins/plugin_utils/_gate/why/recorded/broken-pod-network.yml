# The CNI configuration of master-1 names a plugin that is not installed.
---
time: '2027-01-02T04:42:48Z'
objects:
  - kind: Node
    metadata: {name: master-1, labels: {kubernetes.io/hostname: master-1}}
    spec: {taints: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]}
    status: {allocatable: {cpu: '2', memory: 20247268Ki, pods: '110'}}
  - kind: Pod
    metadata:
      name: sandbox-75bb74458-j5tqr
      namespace: apps
      creationTimestamp: '2027-01-02T04:37:29Z'
      labels: {app: sandbox, pod-template-hash: 75bb74458}
      ownerReferences: [{kind: ReplicaSet, name: sandbox-75bb74458, controller: true}]
    spec:
      nodeName: master-1
      nodeSelector: {kubernetes.io/hostname: master-1}
      containers: [{name: app, image: 'quorum.invalid/web:1'}]
      tolerations: [{effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists}]
    status:
      phase: Pending
      conditions: [{type: Ready, status: 'False'}]
      containerStatuses: [{name: app, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]
  - kind: Deployment
    metadata: {name: sandbox, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: sandbox}}
      template:
        metadata: {labels: {app: sandbox}}
        spec:
          nodeSelector: {kubernetes.io/hostname: master-1}
          containers: [{name: app, image: 'quorum.invalid/web:1'}]
          tolerations: [{effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists}]
  - kind: Event
    involvedObject: {kind: Pod, namespace: apps, name: sandbox-75bb74458-j5tqr}
    type: Warning
    reason: FailedCreatePodSandBox
    count: 16
    lastTimestamp: '2027-01-02T04:42:40Z'
    message: '(combined from similar events): Failed to create pod sandbox: rpc error: code = Unknown desc
      = failed to setup network for sandbox "9ec74c03c30f63535ce63a24d3becce6bffcdb752ffd449638d62d8702d4a674":
      plugin type="flannel" failed (add): failed to find plugin "flannel" in path [/opt/cni/bin]'
