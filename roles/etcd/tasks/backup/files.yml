---
- name: Write the backup script and its settings
  quorum.kube.internal.config_files:
    files: "{{ __etcd_backup_files }}"
