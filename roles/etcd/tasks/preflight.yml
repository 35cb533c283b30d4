---
- name: Look for what the host has
  quorum.kube.etcd_host_info:
    version: "{{ etcd_version }}"
    program_dir: "{{ __etcd_program_dir }}"
    data_dir: "{{ etcd_data_dir }}"
    wal_dir: "{{ __etcd_wal }}"
    unit_path: "{{ __etcd_unit }}"
    initial_path: "{{ __etcd_initial }}"
    authority: "{{ lookup('ansible.builtin.file', __etcd_ca_certificate) if __etcd_ca_certificate is exists else '' }}"
    ca_path: "{{ __etcd_pki_dir }}/ca.crt"
    upgrade_allowed: "{{ etcd_upgrade_allowed }}"
  register: __etcd_host

- name: Know the key of the authority
  ansible.builtin.import_tasks: ca_key.yml

- name: Refuse everything that no member can be made with, at once
  ansible.builtin.assert:
    that: __etcd_problems | length == 0
    fail_msg: "{{ __etcd_problems | join('\n') }}"
    quiet: true
