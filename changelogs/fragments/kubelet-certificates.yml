---
minor_changes:
  - kubeadm role - the kubelets of a new cluster get serving certificates from the cluster CA. Playbooks and the certificate timer
    approve only the names and addresses of the inventory, and the API servers verify the certificates.
  - kubeadm role - install metrics-server, so that ``kubectl top`` and autoscalers work (``kube_metrics_server``).
