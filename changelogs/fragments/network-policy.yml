---
breaking_changes:
  - >-
    kubeadm - ``kube_network: routed`` now enforces NetworkPolicy, also on a running cluster after the next run of ``site``.
    For that, every node of the inventory may read all pods. Review your policies first, or set ``kube_network_policy: false``.
  - preflight - reject ``kubeadm_proxy_mode`` ``ipvs`` if the routed network enforces NetworkPolicy, because Services would bypass the policies.
minor_changes:
  - preflight, status, manifest - warn about NetworkPolicies without effect only if enforcement is off; ``pod_network`` accepts ``routed-without-policy``.
  - status - report a node that cannot update the rules of NetworkPolicies.
