---
# What runs on the nodes of nodes.yml: three web servers with a disruption budget, and a database on a local disk.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-7d9f-a
      namespace: shop
      labels: {app: web, pod-template-hash: 7d9f}
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7d9f, controller: true}]
    spec:
      nodeName: node-1
      containers: [{name: web, image: "registry.example/web:1.0", resources: {requests: {cpu: "1500m"}}}]
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-7d9f-b
      namespace: shop
      labels: {app: web, pod-template-hash: 7d9f}
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7d9f, controller: true}]
    spec:
      nodeName: node-2
      containers: [{name: web, image: "registry.example/web:1.0", resources: {requests: {cpu: "1500m"}}}]
  - apiVersion: v1
    kind: Pod
    metadata:
      name: web-7d9f-c
      namespace: shop
      labels: {app: web, pod-template-hash: 7d9f}
      ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7d9f, controller: true}]
    spec:
      nodeName: node-2
      containers: [{name: web, image: "registry.example/web:1.0", resources: {requests: {cpu: "1500m"}}}]
  - apiVersion: v1
    kind: Pod
    metadata:
      name: db-0
      namespace: shop
      labels: {app: db}
      ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db, controller: true}]
    spec:
      nodeName: node-1
      containers: [{name: db, image: "registry.example/db:1.0", resources: {requests: {cpu: "2"}}}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data-db-0}}]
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
