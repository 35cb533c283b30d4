---
minor_changes:
  - site - change the API endpoint of a running cluster (mode, address, name, port or load balancers) without downtime.
    Preflight shows the plan; partial runs reject such a change, which used to disconnect all worker nodes.
bugfixes:
  - kubeadm - replace the controller's kubeconfig if the admin certificate on the host is newer.
  - kubeadm - use ``kubeadm_cri_socket`` to reset an incomplete join, which failed on hosts with several runtimes.
