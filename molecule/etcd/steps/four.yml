---
etcd:
  hosts:
    node-1:
all:
  vars:
    kube_etcd_allow_even_members: true
