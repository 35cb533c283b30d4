# A rollout has put the new pod on another node than the ReadWriteOnce volume.
# The lab has no storage driver, so the first attachment was confirmed by hand, and the old pod has not started either.
---
time: '2027-01-02T04:42:48Z'
objects:
  - kind: Node
    metadata: {name: master-1, labels: {kubernetes.io/hostname: master-1}}
    spec: {taints: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]}
    status: {allocatable: {cpu: '2', memory: 20247268Ki, pods: '110'}}
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: dash-5588989d48-9kp58
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:52Z'
      labels: {app: dash, pod-template-hash: 5588989d48}
      ownerReferences: [{kind: ReplicaSet, name: dash-5588989d48, controller: true}]
    spec:
      nodeName: master-1
      nodeSelector: {kubernetes.io/hostname: master-1}
      containers: [{name: app, image: 'quorum.invalid/web:1'}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: charts}}]
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
    status:
      phase: Pending
      conditions: [{type: Ready, status: 'False'}]
      containerStatuses: [{name: app, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]
  - kind: Pod
    metadata:
      name: dash-66ddbdcd59-9xxmm
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:22Z'
      labels: {app: dash, pod-template-hash: 66ddbdcd59}
      ownerReferences: [{kind: ReplicaSet, name: dash-66ddbdcd59, controller: true}]
    spec:
      nodeName: node-1
      nodeSelector: {kubernetes.io/hostname: node-1}
      containers: [{name: app, image: 'quorum.invalid/web:1'}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: charts}}]
    status:
      phase: Pending
      conditions: [{type: Ready, status: 'False'}]
      containerStatuses: [{name: app, ready: false, restartCount: 0, state: {waiting: {reason: ContainerCreating}}}]
  - kind: PersistentVolume
    metadata: {name: disk-1}
    spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, csi: {driver: disk.csi.example.com, volumeHandle: disk-1}}
    status: {phase: Bound}
  - kind: PersistentVolumeClaim
    metadata: {name: charts, namespace: apps, creationTimestamp: '2027-01-02T04:36:21Z', annotations: {pv.kubernetes.io/bind-completed: 'yes'}}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, storageClassName: '', volumeName: disk-1}
    status: {phase: Bound}
  - kind: Deployment
    metadata: {name: dash, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: dash}}
      template:
        metadata: {labels: {app: dash}}
        spec:
          nodeSelector: {kubernetes.io/hostname: master-1}
          containers: [{name: app, image: 'quorum.invalid/web:1'}]
          volumes: [{name: data, persistentVolumeClaim: {claimName: charts}}]
          tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
  - kind: Event
    involvedObject: {kind: Pod, namespace: apps, name: dash-66ddbdcd59-9xxmm}
    type: Warning
    reason: FailedMount
    count: 10
    lastTimestamp: '2027-01-02T04:40:47Z'
    message: 'MountVolume.MountDevice failed for volume "disk-1" : kubernetes.io/csi: attacher.MountDevice
      failed to create newCsiDriverClient: driver name disk.csi.example.com not found in the list of registered
      CSI drivers'
  - kind: Event
    involvedObject: {kind: Pod, namespace: apps, name: dash-5588989d48-9kp58}
    type: Warning
    reason: FailedAttachVolume
    count: 1
    lastTimestamp: '2027-01-02T04:36:52Z'
    message: Multi-Attach error for volume "disk-1" Volume is already used by pod(s) dash-66ddbdcd59-9xxmm
