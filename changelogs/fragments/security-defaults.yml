---
breaking_changes:
  - >-
    kubeadm - a new cluster enforces the Pod Security level ``baseline`` outside ``kube-system``. Label the namespaces
    that need more, or set ``kube_pod_security``. Existing clusters keep their settings.
  - >-
    kubeadm - a new cluster encrypts its Secrets, so a snapshot of etcd is not enough to recover them.
    Run ``quorum.kube.backup``, which saves the keys.
minor_changes:
  - >-
    kubeadm - add ``kube_encryption_at_rest``, ``kube_encryption_key_version``, ``kube_audit_log`` and
    ``kube_pod_security``. A change on a running cluster restarts one API server at a time. See ``docs/security.md``.
  - >-
    kubeadm - a new cluster has no profiling endpoints, no extended token lifetime, only strong TLS ciphers, and limits
    for the processes of a pod and for terminated pods (CIS Kubernetes Benchmark).
  - kubeadm - the namespaces that the add-on of a pod network defines without a Pod Security level get ``privileged``.
  - kubeadm - only root can read the kubelet's unit and configuration, and the CNI file of the routed network.
