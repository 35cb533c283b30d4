---
# An additional inventory: the host has a dual-stack cluster network that is separate from its SSH network.
kube_control_plane:
  hosts:
    master-1:
      kube_node_ip: 10.88.0.1,fd88::1
