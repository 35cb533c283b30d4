---
# A cluster for kubectl gate why: its node has one CPU left, and the pod report needs two.
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Node
    metadata: {name: vm-1}
    status: {allocatable: {cpu: 4, memory: 8Gi, pods: 110}}
  - apiVersion: v1
    kind: Pod
    metadata: {name: db}
    spec:
      nodeName: vm-1
      containers: [{name: db, image: "registry.example/db:1.0", resources: {requests: {cpu: 3}}}]
  - apiVersion: v1
    kind: Pod
    metadata: {name: report}
    spec:
      containers: [{name: report, image: "registry.example/report:1.0", resources: {requests: {cpu: 2}}}]
