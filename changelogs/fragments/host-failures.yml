---
breaking_changes:
  - kubeadm - nodes reserve memory for the system. The next run restarts the kubelets one at a time. A node
    whose pods would no longer fit fails unchanged. See ``docs/failures.md``.
  - kubeadm - CoreDNS runs as a DaemonSet, and pods prefer the one on their node. The Deployment has 0 replicas.
minor_changes:
  - kubeadm - Services drop the pods of a dead node after 20 s instead of 50 s. The next run restarts
    kube-controller-manager.
  - kubeadm - a shutdown gives pods 30 s to terminate.
  - keepalived - ``keepalived_advert_interval_seconds`` is 0.09 by default, so a failover takes less than 0.5 s.
  - haproxy, keepalived - the kernel kills pods before these services when memory runs out.
security_fixes:
  - keepalived - pods can no longer take the VIP away with forged VRRP packets. The firewall rules name the peers; with
    firewalld, the role removes its earlier rule for all sources.
bugfixes:
  - haproxy - load balancers that are not nodes check ``/readyz``, and get the cluster CA certificate.
  - haproxy - a reload no longer sends connections to an API server that is down.
  - keepalived - the nftables rule for VRRP comes back after a restart or reload of nftables.
  - keepalived - the role fails if it cannot capture advertisements.
  - kubeadm - routes, rules and kube-proxy's table come back after a restart of nftables or the network service.
  - haproxy - a busy API server whose TLS handshake takes more than 0.1 s no longer counts as down.
