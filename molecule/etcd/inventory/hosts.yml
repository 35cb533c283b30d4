---
all:
  vars:
    old_version: 3.5.33
    etcd_version: 3.6.18
    etcd_quota_bytes: 33554432  # upgrade.yml fills it
    etcd_backup_keep: 3
    # The timer must not fire during a test.
    etcd_backup_schedule: "*-02-29"
    etcd_ca_host: node-2
    etcd_ca_passphrase: a passphrase of the scenario
etcd:
  hosts:
    master-1:
    master-2:
    master-3:
