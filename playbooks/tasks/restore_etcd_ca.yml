---
- name: Get the etcd CA from the backup
  quorum.kube.internal.backup_file:
    step: read_etcd_ca
    topology: "{{ __topology }}"
    newest: true
    source: "{{ __restore_file.source }}"
  run_once: true
  register: __restore_ca
  no_log: true

- name: Restore the etcd CA
  ansible.builtin.include_role:
    name: quorum.kube.etcd
    tasks_from: ca/restore
  vars:
    __etcd_backup_ca: "{{ __restore_ca.etcd_ca }}"
