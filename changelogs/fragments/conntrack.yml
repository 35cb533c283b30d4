---
bugfixes:
  - container_runtime - conntrack removes unanswered connections after 5 s. For two minutes, new connections to a Service could go to the pod of a dead node.
  - kubeadm - with the routed network, no packet to a Service leaves a node before kube-proxy runs. A proxy could accept it, which broke metrics-server.
