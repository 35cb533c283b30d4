---
- name: Binaries and a clean controller
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Remove the CA and the snapshots of an earlier run
      ansible.builtin.file:
        path: "{{ lookup('env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}/{{ item }}"
        state: absent
      loop: [etcd-ca, etcd-backup]

    - name: Download or build missing binaries
      ansible.builtin.command:
        argv: >-
          {{ [lookup('env', 'MOLECULE_PROJECT_DIRECTORY') ~ '/tests/assets/fetch']
          + ['etcd@', 'etcdctl@', 'etcdutl@'] | product(etcd_versions | default(['3.6.14'])) | map('join') | list
          + other_programs | default([]) }}
      changed_when: false
