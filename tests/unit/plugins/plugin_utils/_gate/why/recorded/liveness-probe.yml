# The liveness probe has the wrong port. Between two kills, the pod is ready.
---
time: '2027-01-02T04:39:27Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: liveness-bb8cb4d44-s9dld
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:24Z'
      labels: {app: liveness, pod-template-hash: bb8cb4d44}
      ownerReferences: [{kind: ReplicaSet, name: liveness-bb8cb4d44, controller: true}]
    spec: {nodeName: node-1, nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
    status:
      phase: Running
      conditions: [{type: Ready, status: 'True'}]
      containerStatuses:
        - name: app
          ready: true
          restartCount: 3
          state: {running: {}}
          lastState: {terminated: {reason: Error, exitCode: 143, finishedAt: '2027-01-02T04:38:57Z'}}
  - kind: Deployment
    metadata: {name: liveness, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: liveness}}
      template:
        metadata: {labels: {app: liveness}}
        spec: {nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
  - kind: Event
    involvedObject: {kind: Pod, namespace: apps, name: liveness-bb8cb4d44-s9dld, fieldPath: 'spec.containers{app}'}
    type: Warning
    reason: Unhealthy
    count: 10
    lastTimestamp: '2027-01-02T04:39:27Z'
    message: 'Liveness probe failed: Get "http://10.244.3.13:8081/healthz": dial tcp 10.244.3.13:8081: connect: connection refused'
  - kind: Event
    involvedObject: {kind: Pod, namespace: apps, name: liveness-bb8cb4d44-s9dld, fieldPath: 'spec.containers{app}'}
    type: Normal
    reason: Killing
    count: 3
    lastTimestamp: '2027-01-02T04:38:57Z'
    message: Container app failed liveness probe, will be restarted
