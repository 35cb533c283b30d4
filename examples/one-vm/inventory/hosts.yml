---
kube_control_plane:
  hosts:
    vm-1:
      ansible_host: 172.19.170.183
