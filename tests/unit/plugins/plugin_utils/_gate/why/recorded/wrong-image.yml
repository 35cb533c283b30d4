# The tag does not exist, and the node reaches no registry.
---
time: '2027-01-02T04:42:48Z'
objects:
  - {kind: Node, metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}, status: {allocatable: {cpu: '2', memory: 22606564Ki, pods: '110'}}}
  - kind: Pod
    metadata:
      name: wrong-image-59bd5c6474-kfl6p
      namespace: apps
      creationTimestamp: '2027-01-02T04:36:23Z'
      labels: {app: wrong-image, pod-template-hash: 59bd5c6474}
      ownerReferences: [{kind: ReplicaSet, name: wrong-image-59bd5c6474, controller: true}]
    spec: {nodeName: node-1, nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:2'}]}
    status:
      phase: Pending
      conditions: [{type: Ready, status: 'False'}]
      containerStatuses:
        - name: app
          ready: false
          restartCount: 0
          state:
            waiting:
              reason: ImagePullBackOff
              message: 'Back-off pulling image "quorum.invalid/web:2": ErrImagePull: failed to pull and unpack image
                "quorum.invalid/web:2": failed to resolve image: failed to do request: Head "https://quorum.invalid/v2/web/manifests/2":
                dial tcp: lookup quorum.invalid on 10.0.0.53:53: no such host'
  - kind: Deployment
    metadata: {name: wrong-image, namespace: apps}
    spec:
      replicas: 1
      selector: {matchLabels: {app: wrong-image}}
      template:
        metadata: {labels: {app: wrong-image}}
        spec: {nodeSelector: {kubernetes.io/hostname: node-1}, containers: [{name: app, image: 'quorum.invalid/web:2'}]}
  - kind: Event
    involvedObject: {kind: Pod, namespace: apps, name: wrong-image-59bd5c6474-kfl6p, fieldPath: 'spec.containers{app}'}
    type: Warning
    reason: Failed
    count: 5
    lastTimestamp: '2027-01-02T04:39:34Z'
    message: 'Failed to pull image "quorum.invalid/web:2": failed to pull and unpack image "quorum.invalid/web:2":
      failed to resolve image: failed to do request: Head "https://quorum.invalid/v2/web/manifests/2": dial
      tcp: lookup quorum.invalid on 10.0.0.53:53: no such host'
