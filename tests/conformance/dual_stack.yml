---
# The two subnets are the only settings. Both nodes run pods.
kube_control_plane:
  hosts:
    master-1:
kube_node:
  hosts:
    master-1:
    node-1:
all:
  vars:
    kube_pod_subnet: 10.244.0.0/16,fd00:10:244::/56
    kube_service_subnet: 10.96.0.0/16,fd00:10:96::/112
