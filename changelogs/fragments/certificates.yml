---
minor_changes:
  - certificates - add the playbook, which shows and renews the certificates of Kubernetes and etcd, even after they
    have expired. ``site`` renews them too.
  - kubeadm - install a timer with which each control plane node renews its certificates (``kube_certificate_timer``).
  - etcd - raise ``etcd_cert_valid_days`` from 365 to 3650, because no timer can renew these certificates. The next run
    replaces them without a restart. To prevent that, set the previous value.
  - status - warn about the end of life of the Kubernetes version and about drift from the inventory, and check the
    controller's kubeconfig. Add ``kube_status_json`` and ``kube_status_fail_on`` for monitoring.
