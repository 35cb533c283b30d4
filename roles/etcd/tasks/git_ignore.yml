---
- name: Configure Git to ignore the CA and the snapshots
  quorum.kube.internal.git_ignore:
    paths: "{{ (__etcd_ca_files + __etcd_key_files + __etcd_snapshots) | map('path_join') }}"
  vars:
    __etcd_ca_files: "{{ [etcd_ca_dir] | product(['ca.crt', 'next.crt', 'cluster-id']) }}"
    __etcd_key_files: "{{ [etcd_ca_key_dir] | product(['ca.key', 'next.key'] if etcd_ca_host == 'localhost' else []) }}"
    __etcd_snapshots: "{{ [etcd_backup_copy_dir] | select | product(['etcd-*.db', 'etcd-*.db.json']) }}"
  run_once: true
