---
# The five example hosts as Node objects: three tainted control plane nodes and two worker nodes.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Node
    metadata:
      name: master-1
      labels:
        kubernetes.io/hostname: master-1
        kubernetes.io/os: linux
        node-role.kubernetes.io/control-plane: ""
    spec:
      taints:
        - key: node-role.kubernetes.io/control-plane
          effect: NoSchedule
    status:
      allocatable:
        cpu: "2"
        memory: 4Gi
        pods: "110"
  - apiVersion: v1
    kind: Node
    metadata:
      name: master-2
      labels:
        kubernetes.io/hostname: master-2
        kubernetes.io/os: linux
        node-role.kubernetes.io/control-plane: ""
    spec:
      taints:
        - key: node-role.kubernetes.io/control-plane
          effect: NoSchedule
    status:
      allocatable:
        cpu: "2"
        memory: 4Gi
        pods: "110"
  - apiVersion: v1
    kind: Node
    metadata:
      name: master-3
      labels:
        kubernetes.io/hostname: master-3
        kubernetes.io/os: linux
        node-role.kubernetes.io/control-plane: ""
    spec:
      taints:
        - key: node-role.kubernetes.io/control-plane
          effect: NoSchedule
    status:
      allocatable:
        cpu: "2"
        memory: 4Gi
        pods: "110"
  - apiVersion: v1
    kind: Node
    metadata:
      name: node-1
      labels:
        kubernetes.io/hostname: node-1
        kubernetes.io/os: linux
    status:
      allocatable:
        cpu: "4"
        memory: 8Gi
        pods: "110"
  - apiVersion: v1
    kind: Node
    metadata:
      name: node-2
      labels:
        kubernetes.io/hostname: node-2
        kubernetes.io/os: linux
    status:
      allocatable:
        cpu: "4"
        memory: 8Gi
        pods: "110"
