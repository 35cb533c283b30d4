---
breaking_changes:
  - preflight - reject a role variable that the playbooks override, such as ``kubeadm_pod_subnet``, and name the variable to use. It used to be ignored.
  - internal plugins - their names now begin with ``quorum.kube.internal``.
  - etcd role, kubeadm role - entry points are named after their directories, such as ``backup/save`` and ``network/set_up``.
  - upgrade playbook - ``kube_batch``, ``kube_drain_force`` and ``kube_drain_timeout_seconds`` replace their ``kube_upgrade_*`` twins.
security_fixes:
  - playbooks - with ansible-core 2.21 and 2.22, a host can no longer respond in the name of a control plane node.
  - kubeadm role - an aggregated API can no longer choose what the playbooks and the certificate timer read with kubectl.
  - kubeadm role - a node can no longer keep a revoked label by editing the record of its managed labels.
bugfixes:
  - etcd role - a backup after a restore no longer fails with "its database is corrupt".
  - kubeadm role - after a deleted Node has registered again, no pod gets an address of its old subnet.
minor_changes:
  - topology filter - return every cluster-wide setting, and the hosts by name as ``by_name``.
removed_features:
  - policy_test playbook - use ``kubectl-gate --policy FILE --policy-test``.
