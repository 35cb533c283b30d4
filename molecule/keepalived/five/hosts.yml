---
# An additional inventory in which every host is a load balancer.
kube_load_balancer:
  hosts:
    master-1:
    master-2:
    master-3:
    node-1:
    node-2:
