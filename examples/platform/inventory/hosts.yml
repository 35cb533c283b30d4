---
kube_control_plane:
  hosts:
    master-1:
      ansible_host: 172.19.170.183
    master-2:
      ansible_host: 172.19.170.184
    master-3:
      ansible_host: 172.19.170.185

kube_node:
  hosts:
    node-1:
      ansible_host: 172.19.170.186
    node-2:
      ansible_host: 172.19.170.187
