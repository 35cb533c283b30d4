---
minor_changes:
  - gate - warns that it uses its newest rules if it has none for the version of the cluster or snapshot, or for a newer ``kubernetes_version``.
  - schedule_info, node_eviction_info - warn about a cluster of a version for which they have no rules.
bugfixes:
  - gate - knows 22 more feature gates, such as ``ContextualLogging`` and ``CustomCPUCFSQuotaPeriod``.
  - node_eviction_info - accepts a cluster whose version has a vendor's suffix.
  - kubeadm role - rejects an unsupported version also when it runs without the playbooks.
  - restore - a backup of Kubernetes 1.35 or newer with separate etcd hosts can be restored at other addresses.
  - remove_node - from Kubernetes 1.35, the address of a removed etcd host no longer stays in ``kubeadm-config``.
  - upgrade - a repeated run no longer skips kube-proxy and CoreDNS of the version at which it was interrupted.
  - status - reports a metrics-server whose APIService is missing.
  - restore - the certificates of the API servers no longer name control plane nodes that are gone.
  - upgrade - the plan rejects a node on which staging would cause DiskPressure, and settings of a stacked etcd that cannot start.
  - kubeadm - a NetworkPolicy no longer crashes the nft of kube-proxy on hosts with nftables 1.1.3 or newer, such as Debian 13.
  - manifest, kubectl-gate - before Kubernetes 1.36, the host of a webhook's URL may contain colons.
  - manifest, kubectl-gate - the warnings about volumes ignore the sources that the version drops, as those of kube-apiserver do.
