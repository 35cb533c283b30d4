---
# Mounts the directories of kube_data_dir, before a role writes to them. See docs/systems.md#data-disks.
- name: Set up the data directory
  hosts: "{{ groups | quorum.kube.cluster_hosts(only=__scope | default(none)) or '!all' }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars:
    ansible_ssh_transfer_method: piped
  tasks:
    - name: Skip the hosts without work
      ansible.builtin.meta: end_host
      when: not kube_data_dir | default('') or 'data_dir' in __skipped | default([])
      tags: always

    - name: Load the topology
      ansible.builtin.import_tasks: ../tasks/topology.yml
      vars:
        __hosts_have_ended: true

    - name: Mount the directories
      ansible.builtin.import_tasks: ../tasks/data_dir.yml
      tags: [container_runtime, etcd]
