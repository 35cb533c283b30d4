---
all:
  vars:
    kube_source: local
    kube_source_dir: /opt/lab/programs
    kube_source_remote: true
    etcd_ca_dir: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') | default('/tmp', true) }}/etcd-ca"
    # The timer must not fire during a test.
    etcd_backup_schedule: "*-02-29"
    etcd_ca_host: node-2
    etcd_ca_passphrase: a passphrase of the scenario
etcd:
  hosts:
    master-1:
    master-2:
    master-3:
