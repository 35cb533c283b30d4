# The ResourceQuota has room for one of two pods.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: quota-66ff64568c-8xd9k
      namespace: team
      creationTimestamp: '2027-01-02T04:36:28Z'
      labels: {app: quota, pod-template-hash: 66ff64568c}
      ownerReferences: [{kind: ReplicaSet, name: quota-66ff64568c, controller: true}]
    spec:
      nodeName: node-1
      nodeSelector: {kubernetes.io/hostname: node-1}
      containers: [{name: app, image: 'quorum.invalid/web:1', resources: {requests: {cpu: 80m}}}]
    status:
      phase: Running
      conditions: [{type: Ready, status: 'True'}]
      containerStatuses: [{name: app, ready: true, restartCount: 0, state: {running: {}}}]
  - kind: Deployment
    metadata: {name: quota, namespace: team}
    spec:
      replicas: 2
      selector: {matchLabels: {app: quota}}
      template:
        metadata: {labels: {app: quota}}
        spec: {nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:1', resources: {requests: {cpu: 80m}}}]}
    status:
      conditions:
        - type: ReplicaFailure
          status: 'True'
          reason: FailedCreate
          message: 'pods "quota-66ff64568c-s8hmd" is forbidden: exceeded quota: compute, requested: requests.cpu=80m,
            used: requests.cpu=80m, limited: requests.cpu=100m'
