# The image has no such program.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: command-99c8d7fd-tz9rt
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:29Z'
      labels: {app: command, pod-template-hash: 99c8d7fd}
      ownerReferences: [{kind: ReplicaSet, name: command-99c8d7fd, controller: true}]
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
              reason: RunContainerError
              message: 'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc
                create failed: unable to start container process: exec: "/app/start.sh": stat /app/start.sh: no such
                file or directory'
          lastState:
            terminated:
              reason: StartError
              exitCode: 128
              finishedAt: '2027-01-02T04:42:35Z'
              message: 'failed to create containerd task: failed to create shim task: OCI runtime create failed: runc
                create failed: unable to start container process: exec: "/app/start.sh": stat /app/start.sh: no such
                file or directory'
  - kind: Deployment
    metadata: {name: command, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: command}}
      template:
        metadata: {labels: {app: command}}
        spec: {nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1'}]}
  - kind: Event
    involvedObject: {kind: Pod, namespace: apps, name: command-99c8d7fd-tz9rt, fieldPath: 'spec.containers{app}'}
    type: Warning
    reason: Failed
    count: 6
    lastTimestamp: '2027-01-02T04:39:40Z'
    message: 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed:
      runc create failed: unable to start container process: exec: "/app/start.sh": stat /app/start.sh: no
      such file or directory'
