---
- name: "E26: set up one host at a time"
  ansible.builtin.import_playbook: quorum.kube.etcd
  vars:
    kube_etcd_serial: 1
    etcd_version: "{{ old_version }}"
