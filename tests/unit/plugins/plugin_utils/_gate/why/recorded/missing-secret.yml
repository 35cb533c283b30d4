# envFrom names a Secret that does not exist.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: missing-secret-bf64d6b6d-dnkvc
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:24Z'
      labels: {app: missing-secret, pod-template-hash: bf64d6b6d}
      ownerReferences: [{kind: ReplicaSet, name: missing-secret-bf64d6b6d, controller: true}]
    spec: {nodeName: node-1, nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
    status:
      phase: Pending
      conditions: [{type: Ready, status: 'False'}]
      containerStatuses:
        - {name: app, ready: false, restartCount: 0, state: {waiting: {reason: CreateContainerConfigError, message: secret "shop-login" not found}}}
  - kind: Deployment
    metadata: {name: missing-secret, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: missing-secret}}
      template:
        metadata: {labels: {app: missing-secret}}
        spec: {nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
  - kind: Event
    involvedObject: {kind: Pod, namespace: apps, name: missing-secret-bf64d6b6d-dnkvc, fieldPath: 'spec.containers{app}'}
    type: Warning
    reason: Failed
    count: 26
    lastTimestamp: '2027-01-02T04:41:38Z'
    message: 'Error: secret "shop-login" not found'
