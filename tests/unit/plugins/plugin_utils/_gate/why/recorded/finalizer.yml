# No controller removes the finalizer of a deleted pod.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: report
      namespace: apps
      deletionTimestamp: '2027-01-02T04:36:55Z'
      finalizers: [example.com/cleanup]
      creationTimestamp: '2027-01-02T04:36:21Z'
    spec: {nodeName: node-1, nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
    status:
      phase: Failed
      conditions: [{type: Ready, status: 'False'}]
      containerStatuses: [{name: app, ready: false, restartCount: 0, state: {terminated: {reason: Error, exitCode: 143, finishedAt: '2027-01-02T04:36:52Z'}}}]
