---
# The smallest cluster that keeps its API, its etcd quorum and its pods while any host is upgraded or dead.
kube_control_plane:
  hosts:
    master-1:
    master-2:
kube_node:
  hosts:
    master-[1:2]:
    node-1:
etcd:
  children:
    kube_node:
all:
  vars:
    kube_cluster_name: example
    kube_domain: k8s.example.com
    kube_ha_mode: keepalived
    kube_ha_address: 172.19.170.100
    kube_ha_name: api.k8s.example.com
