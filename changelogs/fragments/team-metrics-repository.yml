---
minor_changes:
  - kubeconfig - the new playbook issues a short-lived kubeconfig for one person through a CertificateSigningRequest.
  - host_metrics - with ``kube_expose_metrics`` and ``kube_metrics_token``, Prometheus can read the metrics of the scheduler, the controller
    manager, etcd, haproxy, kube-proxy, the certificates, the backups and the VIP. ``examples/platform/monitoring`` has its configuration and alerts.
  - backup_repository - with ``kube_backup_repository``, the control plane nodes send scheduled backups of the cluster to a restic repository.
    ``status`` shows their age, and ``restore`` reads them with ``kube_restore_from=repository``.
