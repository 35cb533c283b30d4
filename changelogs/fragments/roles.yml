---
minor_changes:
  - roles - ``uninstall`` removes files in one call, and lists them in check mode.
  - kubeadm - install ``nftables`` if the routed network needs it.
  - container_runtime - ``uninstall`` starts a previously installed containerd again.
bugfixes:
  - roles - accept booleans as strings (``-e haproxy_fail_open=false``).
  - container_runtime, haproxy, keepalived - repeating an interrupted ``uninstall`` keeps the host's previous
    configuration.
  - container_runtime - do not show files that only root may read in a diff.
  - endpoint_downtime - return ``connections`` instead of ``attempts``, which Ansible overwrites.
  - etcd, haproxy, keepalived - read and validate ``kube_etcd_serial`` and ``kube_load_balancer_serial`` in the
    inventory.
  - external_lb - keep the package nftables if the routed network needs it.
  - failover_test - validate the variables, report a lost client, and support two imports in one run.
  - haproxy - do not probe for free ports in every run.
  - haproxy, keepalived - ``uninstall`` removes the directories that the packages leave behind.
  - keepalived - ``uninstall`` removes the firewall rule, and keeps an unmanaged ``keepalived_script_user``.
  - kubeadm - ``kube_network_manifests`` accepts a comma-separated string, and paths relative to the working directory.
  - ssh_trust - ``uninstall`` removes the key of an incomplete rotation.
