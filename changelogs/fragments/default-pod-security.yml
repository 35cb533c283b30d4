---
minor_changes:
  - manifest - the rule ``pod-security`` applies the default level of a cluster, which the role kubeadm records in a label of ``kube-system``.
