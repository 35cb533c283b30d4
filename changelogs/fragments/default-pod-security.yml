---
minor_changes:
  - kubeadm - record the default Pod Security level in a label of ``kube-system``.
  - manifest - apply the default Pod Security level of a cluster. Releases that violate this level now fail the gate.
