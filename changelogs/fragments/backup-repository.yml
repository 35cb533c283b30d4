---
minor_changes:
  - backup_repository - with ``kube_backup_append_only``, the nodes only add to the repository, and the playbook ``backup_prune`` deletes the expired backups.
    A new backup displaces no other for seven days, and the playbook warns about one that is backdated.
  - backup - also sends the CA of an external etcd to ``kube_backup_repository``, encrypted with the vault password. A restore from there uses it.
security_fixes:
  - backup_repository - planted backups with dates in the future made the nodes delete all real ones, and ``restore`` chose one of them.
    Such a date now stops the retention and is a problem in ``status``. Each period keeps its first backup instead of its last.
  - restore - a backup could write any file on the control plane nodes. The plan now shows the paths, and which backup it has chosen and why.
    A backup with a malformed field gets one error that names the field, before any host sees it.
breaking_changes:
  - restore, backup_verify - a backup with files outside ``/etc/kubernetes``, or with another data directory of a stacked etcd, needs ``kube_restore_paths``.
bugfixes:
  - backup_prune - shows why restic has failed, such as ``403 Forbidden`` from an append-only server, instead of the last line of a stack trace.
  - backup, restore - accept a flag without a value, and a list in ``kubeadm-config`` that an edit has left empty, as kubeadm does.
