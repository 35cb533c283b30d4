# The program exits because its database is down. Its terminationMessagePolicy is FallbackToLogsOnError.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: crash-84d6b9c869-trdlx
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:23Z'
      labels: {app: crash, pod-template-hash: 84d6b9c869}
      ownerReferences: [{kind: ReplicaSet, name: crash-84d6b9c869, controller: true}]
    spec: {nodeName: node-1, nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
    status:
      phase: Running
      conditions: [{type: Ready, status: 'False'}]
      containerStatuses:
        - name: app
          ready: false
          restartCount: 6
          state:
            waiting:
              reason: CrashLoopBackOff
              message: back-off 5m0s restarting failed container=app pod=crash-84d6b9c869-trdlx_apps(ccc99bb3-be02-4ff6-a3ec-930b6ae896c9)
          lastState:
            terminated:
              reason: Error
              exitCode: 1
              finishedAt: '2027-01-02T04:42:07Z'
              message: 'Get "http://127.0.0.1:5432/": dial tcp 127.0.0.1:5432: connect: connection refused

  '
  - kind: Deployment
    metadata: {name: crash, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: crash}}
      template:
        metadata: {labels: {app: crash}}
        spec: {nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
