---
# The playbooks for docs/playbooks.md, in the order in which people need them. Run `make defaults` after an edit.
# The page has the first sentence of each playbook's comment, and:
#   arguments  what follows its name in the command
#   options    patterns for its variables, which docs/variables.md then leaves out
#   guide      its page in docs/
Set up and check:
  site: {options: kube_survey, guide: guides/one-vm.md}
  preflight: {guide: checks.md}
  status: {options: kube_status_*, guide: guides/troubleshooting.md}
  failover_test: {options: kube_failover_test_*, guide: guides/private-cloud.md#test-a-failover}
  bundle: {options: kube_upgrade_via, guide: mirrors.md}

Take over a cluster:
  discover: {arguments: "-i ADDRESS,", options: kube_discover_dir, guide: guides/existing-cluster.md}
  adopt: {arguments: -i inventory --ask-vault-pass, guide: guides/existing-cluster.md}
  unmanage: {arguments: "-e kube_confirm=unmanage:CLUSTER", guide: guides/existing-cluster.md}

Operate:
  add_node: {arguments: -e kube_add_node=HOST, options: kube_add_node, guide: nodes.md}
  remove_node: {arguments: -e kube_remove_node=HOST, options: kube_remove_node* kube_reset_images, guide: nodes.md}
  upgrade: {options: kube_upgrade_via, guide: upgrade.md}
  maintenance: {options: kube_maintenance_*, guide: maintenance.md}
  certificates: {options: kube_certificate_renew_all, guide: certificates.md}
  kubeconfig: {arguments: -e kube_user=NAME, options: kube_user*, guide: security.md}
  rebalance: {arguments: -e kube_rebalance=NAMESPACE, options: kube_rebalance*, guide: rebalance.md}
  reset: {arguments: "-e kube_confirm=reset:CLUSTER", options: kube_reset_images, guide: nodes.md}

Back up and restore:
  backup: {arguments: --ask-vault-pass, options: kube_backup_new_password, guide: backup.md}
  backup_verify: {arguments: --ask-vault-pass, options: kube_restore_from kube_restore_paths, guide: backup.md}
  backup_prune: {guide: backup_protection.md}
  restore:
    arguments: --ask-vault-pass -e kube_restore_from=FILE -e kube_confirm=restore:CLUSTER
    options: kube_restore_from kube_restore_paths
    guide: restore.md
  volume_restore: {options: kube_restore_claims kube_restore_from, guide: volume_backup.md#restore-volumes}

Operate etcd:
  etcd_backup: {guide: backup.md#etcd-snapshots}
  etcd_maintenance: {guide: etcd.md}
  etcd_upgrade: {guide: etcd.md}
  etcd_remove: {arguments: -e kube_etcd_remove=MEMBER, options: kube_etcd_remove, guide: etcd.md}
  etcd_restore:
    arguments: -e etcd_restore_snapshot=$PWD/FILE -e kube_confirm=etcd_restore:CLUSTER
    options: etcd_restore_snapshot etcd_restore_other_cluster etcd_restore_unreadable_secrets
    guide: etcd.md
  etcd_rotate_ca: {guide: etcd.md}
  etcd_restore_ca: {arguments: --ask-vault-pass, options: kube_restore_from, guide: team.md}

Run one part of site:
  hosts: {guide: hosts.md}
  ssh_trust: {guide: hosts.md}
  etcd: {options: kube_etcd_rebuild kube_etcd_serial, guide: etcd.md}
  load_balancer: {options: kube_load_balancer_serial, guide: endpoint.md}
  node_labels: {guide: guides/placing-pods.md}
  addons: {guide: addons.md}

Check manifests:
  gate: {arguments: -e kube_gate_src=manifests, options: kube_gate_*, guide: gate_in_ansible.md}
  snapshot: {arguments: -e kube_snapshot_path=cluster.json, options: kube_snapshot_*, guide: gate_in_ansible.md}
