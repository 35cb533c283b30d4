---
# Both hosts have an API server and run pods, so clients have a server while the other host is upgraded.
kube_control_plane:
  hosts:
    master-1:
    master-2:
kube_node:
  children:
    kube_control_plane:
all:
  vars:
    kube_cluster_name: example
    kube_domain: k8s.example.com
    kube_ha_mode: keepalived
    kube_ha_address: 172.19.170.100
    kube_ha_name: api.k8s.example.com
    kube_network: vxlan
    # Two members tolerate no failure, but the restore must make them find each other.
    kube_etcd_allow_even_members: true
