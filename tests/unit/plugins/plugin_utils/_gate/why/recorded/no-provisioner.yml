# The driver of the claim's StorageClass is not installed.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: claim-late-84bc84f788-krf5c
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:27Z'
      labels: {app: claim-late, pod-template-hash: 84bc84f788}
      ownerReferences: [{kind: ReplicaSet, name: claim-late-84bc84f788, controller: true}]
    spec: {containers: [{name: app, image: 'quorum.invalid/web:1'}], volumes: [{name: data, persistentVolumeClaim: {claimName: late}}]}
    status: {phase: Pending, conditions: []}
  - kind: PersistentVolumeClaim
    metadata: {name: late, namespace: apps, creationTimestamp: '2027-01-02T04:36:21Z', annotations: {volume.kubernetes.io/selected-node: node-2}}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: late}
    status: {phase: Pending}
  - kind: Deployment
    metadata: {name: claim-late, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: claim-late}}
      template:
        metadata: {labels: {app: claim-late}}
        spec: {containers: [{name: app, image: 'quorum.invalid/web:1'}], volumes: [{name: data, persistentVolumeClaim: {claimName: late}}]}
  - {kind: StorageClass, metadata: {name: late}, provisioner: disk.csi.example.com, volumeBindingMode: WaitForFirstConsumer}
  - kind: Event
    involvedObject: {kind: PersistentVolumeClaim, namespace: apps, name: late}
    type: Normal
    reason: ExternalProvisioning
    count: 24
    lastTimestamp: '2027-01-02T04:41:53Z'
    message: Waiting for a volume to be created either by the external provisioner 'disk.csi.example.com'
      or manually by the system administrator. If volume creation is delayed, please verify that the provisioner
      is running and correctly registered.
  - kind: Event
    involvedObject: {kind: PersistentVolumeClaim, namespace: apps, name: late}
    type: Normal
    reason: WaitForFirstConsumer
    count: 2
    lastTimestamp: '2027-01-02T04:36:24Z'
    message: waiting for first consumer to be created before binding
