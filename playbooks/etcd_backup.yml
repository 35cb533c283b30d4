---
# Saves and verifies an etcd snapshot, copies it to the controller, and installs a backup timer on each member.
- name: Set up etcd backups and save a snapshot
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [steps/etcd_values.yml]
  pre_tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: steps/topology.yml

  tasks:
    - name: Save a snapshot and install the timer
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: backup
        apply:
          tags: [etcd, etcd_backup]
      tags: always
