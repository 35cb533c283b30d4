---
minor_changes:
  - discover, adopt - new playbooks that write the inventory of an existing kubeadm cluster, and take it over without a restart.
  - unmanage - a new playbook that leaves an adopted cluster to plain kubeadm again, and stops no workload.
  - backup - install the script for etcd snapshots on one member if none has it, instead of failing until ``etcd_backup`` has run.
  - site - leave the parts in ``kube_unmanaged`` alone, as do all other playbooks, and take one over after a plan when it leaves that list.
bugfixes:
  - playbooks - fail if the inventory has no host of a cluster. After a wrong ``-i``, ``backup`` and ``status`` did nothing, and succeeded.
  - etcd - fail instead of replacing the units ``etcd-backup.service`` and ``etcd-backup.timer`` of another tool. With an empty
    ``etcd_backup_schedule``, leave them alone.
  - restore - pull the images that the backup selects, such as its tag of etcd, instead of the defaults of kubeadm.
  - restore - do not leave ``dns.disabled`` and ``proxy.disabled`` in ``kubeadm-config``, with which ``site`` and ``upgrade`` skip CoreDNS and kube-proxy.
    On a cluster that is already restored, set both to ``false`` in ``kubeadm_cluster_configuration``.
  - reset - do not take a ``10-kubeadm.conf`` of another tool for a sign that the collection has installed the binaries.
  - status - accept swap if the kubelet runs with ``--fail-swap-on=false``.
