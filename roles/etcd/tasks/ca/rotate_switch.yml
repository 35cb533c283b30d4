---
- name: Move the new CA key into place
  ansible.builtin.command:
    argv: [mv, -f, "{{ etcd_ca_key_dir }}/next.key", "{{ etcd_ca_key_dir }}/ca.key"]
    removes: "{{ etcd_ca_key_dir }}/next.key"
  run_once: true
  delegate_to: "{{ etcd_ca_host }}"
  become: "{{ etcd_ca_host != 'localhost' }}"
