---
etcd:
  hosts:
    node-1:
all:
  vars:
    kube_preflight_ignore: [even-members]
