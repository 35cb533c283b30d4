---
security_fixes:
  - kubeadm role - verify the certificate of metrics-server, and run it only on the control plane. A worker could pose as it and take the cluster. Run ``site``.
