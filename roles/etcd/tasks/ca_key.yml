---
# The key is read where it lies, for the length of the run, and kept nowhere else.
- name: Read the authority's key
  ansible.builtin.slurp:
    src: "{{ __etcd_ca_key }}"
  register: __etcd_ca_key_read
  failed_when: false
  run_once: true
  delegate_to: "{{ etcd_ca_host }}"
  become: "{{ etcd_ca_host != 'localhost' }}"
  no_log: "{{ etcd_secure_logging }}"
  when: __etcd_ca_host_problems | length == 0
  tags: [etcd, etcd_certificates]
