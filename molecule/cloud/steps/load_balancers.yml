---
kube_load_balancer:
  hosts:
    master-3:
    node-1:
