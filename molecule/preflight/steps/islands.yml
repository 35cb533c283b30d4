---
all:
  hosts:
    master-1: {kube_node_ip: 10.88.0.1}
    master-2: {kube_node_ip: 10.88.0.2}
    master-3: {kube_node_ip: 10.88.0.3}
