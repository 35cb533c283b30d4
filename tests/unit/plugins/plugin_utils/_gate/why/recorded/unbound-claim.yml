# The claim names a StorageClass that does not exist.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: unbound-bcbc5f8f6-7w9cv
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:26Z'
      labels: {app: unbound, pod-template-hash: bcbc5f8f6}
      ownerReferences: [{kind: ReplicaSet, name: unbound-bcbc5f8f6, controller: true}]
    spec: {containers: [{name: app, image: 'quorum.invalid/web:1'}], volumes: [{name: data, persistentVolumeClaim: {claimName: uploads}}]}
    status:
      phase: Pending
      conditions:
        - type: PodScheduled
          status: 'False'
          reason: Unschedulable
          message: '0/5 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found'
  - kind: PersistentVolumeClaim
    metadata: {name: uploads, namespace: apps, creationTimestamp: '2027-01-02T04:36:21Z'}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: standard}
    status: {phase: Pending}
  - kind: Deployment
    metadata: {name: unbound, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: unbound}}
      template:
        metadata: {labels: {app: unbound}}
        spec: {containers: [{name: app, image: 'quorum.invalid/web:1'}], volumes: [{name: data, persistentVolumeClaim: {claimName: uploads}}]}
  - {kind: StorageClass, metadata: {name: fast}, provisioner: disk.csi.example.com, volumeBindingMode: Immediate}
  - kind: Event
    involvedObject: {kind: PersistentVolumeClaim, namespace: apps, name: uploads}
    type: Warning
    reason: ProvisioningFailed
    count: 26
    lastTimestamp: '2027-01-02T04:42:23Z'
    message: storageclass.storage.k8s.io "standard" not found
