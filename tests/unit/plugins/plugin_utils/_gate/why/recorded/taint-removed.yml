# The taint has evicted db-0, and was removed before the tolerationSeconds of patient were over.
---
time: '2027-01-04T19:16:24Z'
objects:
  - {kind: Node, metadata: {name: master-1, labels: {kubernetes.io/hostname: master-1}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - {kind: Node, metadata: {name: master-2, labels: {kubernetes.io/hostname: master-2}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - {kind: Node, metadata: {name: master-3, labels: {kubernetes.io/hostname: master-3}}, status: {allocatable: {cpu: '2', memory: 20246224Ki, pods: '110'}}}
  - kind: Deployment
    metadata: {name: patient, namespace: staged}
    spec:
      replicas: 1
      selector: {matchLabels: {app: patient}}
      template:
        metadata: {labels: {app: patient}}
        spec:
          nodeSelector: {kubernetes.io/hostname: master-3}
          containers: [{name: main, image: 'quorum.invalid/web:1'}]
          tolerations: [{effect: NoExecute, key: maintenance, operator: Exists, tolerationSeconds: 600}]
  - {kind: ReplicaSet, metadata: {name: patient-5486f97db8, namespace: staged, ownerReferences: [{kind: Deployment, name: patient, controller: true}]}}
  - kind: StatefulSet
    metadata: {name: db, namespace: staged}
    spec:
      replicas: 1
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec: {nodeSelector: {kubernetes.io/hostname: master-3}, containers: [{name: main, image: 'quorum.invalid/web:1'}]}
  - kind: Pod
    metadata:
      name: db-0
      namespace: staged
      ownerReferences: [{kind: StatefulSet, name: db, controller: true}]
      uid: 28f02c88-43fb-4a79-b2b6-d6f7fd766b5a
      creationTimestamp: '2027-01-04T19:16:08Z'
      labels: {app: db}
    spec: {nodeName: master-3, nodeSelector: {kubernetes.io/hostname: master-3}, containers: [{name: main, image: 'quorum.invalid/web:1'}]}
    status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
  - kind: Pod
    metadata:
      name: patient-5486f97db8-snntf
      namespace: staged
      ownerReferences: [{kind: ReplicaSet, name: patient-5486f97db8, controller: true}]
      uid: e7cdbd66-981e-4980-afbc-0b9062bf8d7e
      creationTimestamp: '2027-01-04T19:16:03Z'
      labels: {app: patient, pod-template-hash: 5486f97db8}
    spec:
      nodeName: master-3
      nodeSelector: {kubernetes.io/hostname: master-3}
      containers: [{name: main, image: 'quorum.invalid/web:1'}]
      tolerations: [{effect: NoExecute, key: maintenance, operator: Exists, tolerationSeconds: 600}]
    status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
  - kind: Event
    involvedObject: {kind: Pod, name: db-0, namespace: staged}
    type: Normal
    reason: TaintManagerEviction
    message: Marking for deletion Pod staged/db-0
    count: 2
    lastTimestamp: '2027-01-04T19:16:06Z'
    source: {component: taint-eviction-controller}
  - kind: Event
    involvedObject: {kind: Pod, name: patient-5486f97db8-snntf, namespace: staged}
    type: Normal
    reason: TaintManagerEviction
    message: Cancelling deletion of Pod staged/patient-5486f97db8-snntf
    count: 1
    lastTimestamp: '2027-01-04T19:16:22Z'
    source: {component: taint-eviction-controller}
