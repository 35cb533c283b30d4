# The readiness probe has the wrong port.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: readiness-6599b98857-796cr
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:25Z'
      labels: {app: readiness, pod-template-hash: 6599b98857}
      ownerReferences: [{kind: ReplicaSet, name: readiness-6599b98857, controller: true}]
    spec: {nodeName: node-1, nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
    status:
      phase: Running
      conditions: [{type: Ready, status: 'False'}]
      containerStatuses: [{name: app, ready: false, restartCount: 0, state: {running: {}}}]
  - kind: Deployment
    metadata: {name: readiness, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: readiness}}
      template:
        metadata: {labels: {app: readiness}}
        spec: {nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
  - kind: Event
    involvedObject: {kind: Pod, namespace: apps, name: readiness-6599b98857-796cr, fieldPath: 'spec.containers{app}'}
    type: Warning
    reason: Unhealthy
    count: 64
    lastTimestamp: '2027-01-02T04:41:40Z'
    message: 'Readiness probe failed: Get "http://10.244.3.11:80/ready": dial tcp 10.244.3.11:80: connect: connection refused'
