---
# Two general nodes, and three with 8 GPUs, of which one has failed. A service and a job hold 6 GPUs.
apiVersion: v1
kind: List
items:
  - apiVersion: quorum.kube/v1
    kind: ClusterSnapshot
    context: example
    time: "2026-06-01T03:00:00Z"
    kinds: [Event, Node, PersistentVolume, PersistentVolumeClaim, Pod, PodDisruptionBudget, RuntimeClass]
  - apiVersion: v1
    kind: Node
    metadata:
      name: node-1
      labels: {kubernetes.io/hostname: node-1}
    status:
      allocatable: {cpu: 8, memory: 32Gi, pods: 110}
  - apiVersion: v1
    kind: Node
    metadata:
      name: node-2
      labels: {kubernetes.io/hostname: node-2}
    status:
      allocatable: {cpu: 8, memory: 32Gi, pods: 110}
  - apiVersion: v1
    kind: Node
    metadata:
      name: train-1
      labels: {kubernetes.io/hostname: train-1, nvidia.com/gpu.present: "true"}
    spec:
      taints: [{key: nvidia.com/gpu, value: present, effect: NoSchedule}]
    status:
      capacity: {cpu: 64, memory: 256Gi, pods: 110, nvidia.com/gpu: 8}
      allocatable: {cpu: 64, memory: 256Gi, pods: 110, nvidia.com/gpu: 8}
  - apiVersion: v1
    kind: Node
    metadata:
      name: train-2
      labels: {kubernetes.io/hostname: train-2, nvidia.com/gpu.present: "true"}
    spec:
      taints: [{key: nvidia.com/gpu, value: present, effect: NoSchedule}]
    status:
      capacity: {cpu: 64, memory: 256Gi, pods: 110, nvidia.com/gpu: 8}
      allocatable: {cpu: 64, memory: 256Gi, pods: 110, nvidia.com/gpu: 8}
  - apiVersion: v1
    kind: Node
    metadata:
      name: train-3
      labels: {kubernetes.io/hostname: train-3, nvidia.com/gpu.present: "true"}
    spec:
      taints: [{key: nvidia.com/gpu, value: present, effect: NoSchedule}]
    status:
      capacity: {cpu: 64, memory: 256Gi, pods: 110, nvidia.com/gpu: 8}
      allocatable: {cpu: 64, memory: 256Gi, pods: 110, nvidia.com/gpu: 7}
  - apiVersion: node.k8s.io/v1
    kind: RuntimeClass
    metadata: {name: nvidia}
    handler: nvidia
    scheduling:
      nodeSelector: {nvidia.com/gpu.present: "true"}
      tolerations: [{key: nvidia.com/gpu, operator: Exists, effect: NoSchedule}]
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-a
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: web, controller: true}]
    spec:
      nodeName: node-1
      containers: [{name: main, image: "web:1", resources: {limits: {cpu: 3, memory: 8Gi}}}]
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-b
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: web, controller: true}]
    spec:
      nodeName: node-2
      containers: [{name: main, image: "web:1", resources: {limits: {cpu: 3, memory: 8Gi}}}]
  - apiVersion: v1
    kind: Pod
    metadata:
      name: chat-a
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: chat, uid: chat, controller: true}]
    spec:
      nodeName: train-1
      tolerations: [{key: nvidia.com/gpu, operator: Exists}]
      containers: [{name: main, image: "chat:1", resources: {limits: {nvidia.com/gpu: 2, cpu: 8, memory: 32Gi}}}]
  - apiVersion: v1
    kind: Pod
    metadata:
      name: tune-a
      ownerReferences: [{apiVersion: batch/v1, kind: Job, name: tune, uid: tune, controller: true}]
    spec:
      nodeName: train-2
      tolerations: [{key: nvidia.com/gpu, operator: Exists}]
      restartPolicy: Never
      containers: [{name: main, image: "tune:1", resources: {limits: {nvidia.com/gpu: 4, cpu: 16, memory: 64Gi}}}]
