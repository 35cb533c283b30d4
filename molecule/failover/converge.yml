---
- name: Set up haproxy
  ansible.builtin.import_playbook: quorum.kube.haproxy

- name: Set up keepalived
  ansible.builtin.import_playbook: quorum.kube.keepalived
