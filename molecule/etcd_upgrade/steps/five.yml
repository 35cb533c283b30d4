---
etcd:
  hosts:
    master-1:
    master-2:
    master-3:
    node-1:
    node-2:
