---
bugfixes:
  - restore - a backup of Kubernetes 1.35 or newer with separate etcd hosts can be restored at other addresses.
  - remove_node - from Kubernetes 1.35, the address of a removed etcd host no longer stays in ``kubeadm-config``.
  - upgrade - a repeated run no longer skips kube-proxy and CoreDNS of the version at which it was interrupted.
  - status - reports a metrics-server whose APIService is missing.
  - restore - the certificates of the API servers no longer name control plane nodes that are gone.
  - upgrade - the plan rejects a node on which staging would cause DiskPressure, and settings of a stacked etcd that cannot start.
  - kubeadm - a NetworkPolicy no longer crashes the nft of kube-proxy on hosts with nftables 1.1.3 or newer, such as Debian 13.
