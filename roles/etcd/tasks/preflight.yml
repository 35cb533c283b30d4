---
- name: Get the state of the host
  ansible.builtin.import_tasks: inspect.yml

- name: Load the CA key
  ansible.builtin.import_tasks: ca/key.yml

- name: Fail if the host cannot run etcd
  ansible.builtin.assert:
    that: __etcd_problems | length == 0
    fail_msg: "{{ __etcd_problems | join('\n') }}"
    quiet: true
  vars:
    __etcd_problems: >-
      {{ __etcd_host.problems + __etcd_rebuild_problems
      + (__etcd_ca_host_problems or __etcd_ca_key | quorum.kube.internal.etcd_ca_key_problems(
      etcd_ca_passphrase, etcd_ca_host ~ ':' ~ etcd_ca_key_dir ~ '/ca.key', __etcd_ca_cert)) }}
