---
breaking_changes:
  - inventory - rename ``kube_preflight_accept`` to ``kube_preflight_ignore``, ``kube_etcd_even_members`` to
    ``kube_etcd_allow_even_members``, and ``kube_external_lb_shared_port`` to ``kube_external_lb_proxy_port``.
  - roles - variables use the standard terms, such as ``etcd_bin_dir``, ``kubeadm_cert_sans``, ``<role>_hostname`` and
    ``<role>_excluded_hosts``. Compare your inventory with ``ansible-doc -t role quorum.kube.<role>``.
  - modules - rename ``endpoint_gap`` to ``endpoint_downtime`` and ``host_probe`` to ``host_info``. The old names
    redirect.
  - modules, filters - those for hosts have new option names and return values; see ``ansible-doc``. Plugins marked as
    internal serve only the roles and can change in any version.
  - snapshot, node_eviction_info - return ``version`` instead of ``release``.
  - keepalived - remove ``keepalived_interfaces``; the role reads the interfaces from the host.
  - endpoint_probe, endpoint_downtime - return ``state``, ``healthy``, ``downtime`` and ``responses`` instead of
    ``verdict``, ``fine``, ``gap`` and ``answers``.
  - filters - remove those that only one role or playbook used, such as ``vrid``, ``hosts_entries`` and ``etcd_members``.
minor_changes:
  - collection - reword task names, messages and documentation. Rule IDs, the structure of reports and the messages of
    Kubernetes stay the same.
  - roles - comments in managed files change, so the next run can reload or restart their services once.
