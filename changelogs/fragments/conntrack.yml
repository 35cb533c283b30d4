---
bugfixes:
  - container_runtime - conntrack removes unanswered connections after 5 s. Previously, new ones could go to a pod on a dead node for two minutes.
  - kubeadm - with the routed network, a node drops packets to Services until kube-proxy has its rules. Previously, a proxy could accept them.
  - site - after a control plane node has joined, the closing status no longer reports its API server as down.
