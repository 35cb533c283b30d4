# The init container fails.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: init-7594d477bc-9fg9v
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:29Z'
      labels: {app: init, pod-template-hash: 7594d477bc}
      ownerReferences: [{kind: ReplicaSet, name: init-7594d477bc, controller: true}]
    spec:
      nodeName: node-1
      nodeSelector: {kubernetes.io/hostname: node-1}
      initContainers: [{name: migrate, image: 'quorum.invalid/web:1'}]
      containers: [{name: app, image: 'quorum.invalid/web:1'}]
    status:
      phase: Pending
      conditions: [{type: Ready, status: 'False'}]
      initContainerStatuses:
        - name: migrate
          ready: false
          restartCount: 6
          state:
            waiting:
              reason: CrashLoopBackOff
              message: back-off 5m0s restarting failed container=migrate pod=init-7594d477bc-9fg9v_apps(aef0abce-9fe4-44dd-887d-0548c799e626)
          lastState: {terminated: {reason: Error, exitCode: 1, finishedAt: '2027-01-02T04:42:23Z'}}
      containerStatuses: [{name: app, ready: false, restartCount: 0, state: {waiting: {reason: PodInitializing}}}]
  - kind: Deployment
    metadata: {name: init, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: init}}
      template:
        metadata: {labels: {app: init}}
        spec:
          nodeSelector: {kubernetes.io/hostname: node-1}
          initContainers: [{name: migrate, image: 'quorum.invalid/web:1'}]
          containers: [{name: app, image: 'quorum.invalid/web:1'}]
