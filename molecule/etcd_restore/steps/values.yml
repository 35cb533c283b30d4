---
# What the scenarios of etcd's operations add to the example inventory.
kube_bootstrap: kubeadm
etcd_ca_dir: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/etcd-ca"
etcd_backup_copy_dir: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/etcd-backup"
# The timer must not fire during a test.
etcd_backup_schedule: "*-02-29"
