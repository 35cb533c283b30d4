---
breaking_changes:
  - site, restore - a cluster that has got two subnets through ``kubeadm_cluster_configuration`` needs both in ``kube_pod_subnet`` and
    ``kube_service_subnet``, too. Before, these had only the first one.
minor_changes:
  - site - two subnets in ``kube_pod_subnet`` and ``kube_service_subnet`` create a dual-stack cluster, with either family first. The built-in
    pod networks and NetworkPolicy cover both families. A running cluster cannot get a second one.
  - site - the first run after the update replaces the self-repair program of the pod network and restarts the NetworkPolicy service once,
    also in a cluster with one family.
  - discover, adopt - accept a dual-stack cluster.
  - status - check both families of a dual-stack cluster, as does the check after each change.
bugfixes:
  - restore - remove all addresses of the old host from a Node that a blank host takes over.
  - preflight - do not report a changed address for a kubelet with ``--node-ip=::``, or a changed subnet for another spelling of an IPv6 subnet.
  - container_runtime - keep the IPv6 routes from router advertisements when the host begins to forward IPv6, also in a cluster with only IPv6.
  - preflight - use ``node-cidr-mask-size``, ``-ipv4`` and ``-ipv6`` of kube-controller-manager to compute how many nodes the pod subnet holds.
  - discover, adopt - accept a pod subnet that holds its nodes only with another ``node-cidr-mask-size``.
  - preflight - report ufw with ``IPV6=no`` on a host of a cluster that uses IPv6.
  - status, haproxy - recognize a secondary IPv4 address of an interface as an address of the host.
