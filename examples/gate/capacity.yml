---
# A cluster for kubectl gate --survive 1: a database on a local disk, a web shop, and a search service that needs an SSD.
apiVersion: v1
kind: List
items:
  - {apiVersion: quorum.kube/v1, kind: ClusterSnapshot, kinds: [Node, Pod]}
  - apiVersion: v1
    kind: Node
    metadata: {name: node-1, labels: {kubernetes.io/hostname: node-1}}
    status: {allocatable: {cpu: 4, memory: 8Gi, pods: 110}}
  - apiVersion: v1
    kind: Node
    metadata: {name: node-2, labels: {kubernetes.io/hostname: node-2}}
    status: {allocatable: {cpu: 4, memory: 8Gi, pods: 110}}
  - apiVersion: v1
    kind: Node
    metadata: {name: node-3, labels: {kubernetes.io/hostname: node-3}}
    status: {allocatable: {cpu: 4, memory: 8Gi, pods: 110}}
  - apiVersion: v1
    kind: Node
    metadata: {name: node-4, labels: {kubernetes.io/hostname: node-4, disk: ssd}}
    status: {allocatable: {cpu: 4, memory: 8Gi, pods: 110}}
  - apiVersion: v1
    kind: Node
    metadata: {name: node-5, labels: {kubernetes.io/hostname: node-5, disk: ssd}}
    status: {allocatable: {cpu: 4, memory: 8Gi, pods: 110}}
  - apiVersion: v1
    kind: Pod
    metadata:
      name: db-0
      namespace: shop
      labels: {app: db}
      ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]
    spec:
      nodeName: node-1
      containers: [{name: db, image: "registry.example/db:1.0", resources: {requests: {cpu: 2, memory: 5Gi}}}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-a
      namespace: shop
      labels: {app: web}
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, controller: true}]
    spec:
      nodeName: node-2
      containers: [{name: web, image: "registry.example/web:1.0", resources: {requests: {cpu: 500m, memory: 1Gi}}}]
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-b
      namespace: shop
      labels: {app: web}
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, controller: true}]
    spec:
      nodeName: node-3
      containers: [{name: web, image: "registry.example/web:1.0", resources: {requests: {cpu: 500m, memory: 1Gi}}}]
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-c
      namespace: shop
      labels: {app: web}
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, controller: true}]
    spec:
      nodeName: node-5
      containers: [{name: web, image: "registry.example/web:1.0", resources: {requests: {cpu: 500m, memory: 1Gi}}}]
  - apiVersion: v1
    kind: Pod
    metadata:
      name: search-0
      namespace: shop
      labels: {app: search}
      ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: search, controller: true}]
    spec:
      nodeName: node-4
      containers: [{name: search, image: "registry.example/search:1.0", resources: {requests: {cpu: 1500m, memory: 3Gi}}}]
      nodeSelector: {disk: ssd}
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: web, namespace: shop}
    spec:
      maxUnavailable: 1
      selector: {matchLabels: {app: web}}
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data-db-0
      namespace: shop
      annotations: {pv.kubernetes.io/bind-completed: "yes"}
    spec: {volumeName: disk-1, accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
  - apiVersion: v1
    kind: PersistentVolume
    metadata: {name: disk-1}
    spec:
      accessModes: [ReadWriteOnce]
      capacity: {storage: 10Gi}
      local: {path: /mnt/disk-1}
      nodeAffinity:
        required:
          nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-1]}]}]
