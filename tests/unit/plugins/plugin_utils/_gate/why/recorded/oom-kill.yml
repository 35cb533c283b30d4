# The program needs more memory than its limit allows.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: hungry-5cd6ff84d7-42t4d
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:25Z'
      labels: {app: hungry, pod-template-hash: 5cd6ff84d7}
      ownerReferences: [{kind: ReplicaSet, name: hungry-5cd6ff84d7, controller: true}]
    spec:
      nodeName: node-1
      nodeSelector: {kubernetes.io/hostname: node-1}
      containers: [{name: app, image: 'quorum.invalid/web:1', resources: {limits: {memory: 48Mi}, requests: {memory: 48Mi}}}]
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
              message: back-off 5m0s restarting failed container=app pod=hungry-5cd6ff84d7-42t4d_apps(728c2ec5-9818-4a53-a0d0-661669ca8e98)
          lastState: {terminated: {reason: OOMKilled, exitCode: 137, finishedAt: '2027-01-02T04:42:31Z'}}
  - kind: Deployment
    metadata: {name: hungry, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: hungry}}
      template:
        metadata: {labels: {app: hungry}}
        spec: {nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1', resources: {limits: {memory: 48Mi}}}]}
