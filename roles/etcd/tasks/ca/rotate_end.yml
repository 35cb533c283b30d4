---
- name: Remove the old CA from the bundle
  ansible.builtin.command:
    argv: [mv, -f, "{{ etcd_ca_dir }}/next.crt", "{{ __etcd_ca_cert }}"]
    removes: "{{ etcd_ca_dir }}/next.crt"
  run_once: true
  delegate_to: localhost
  become: false
