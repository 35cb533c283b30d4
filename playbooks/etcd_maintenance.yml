---
# Defragments one etcd member at a time, the leader last, and makes a full cluster writable again.
# See docs/etcd.md.
- name: Begin the run
  ansible.builtin.import_playbook: plays/begin.yml
  vars: {__playbook: etcd_maintenance}

- name: Check the cluster before the first change
  ansible.builtin.import_playbook: plays/baseline.yml

- name: Run etcd maintenance
  hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd']) }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  vars_files: [vars/etcd.yml]
  vars:
    ansible_ssh_transfer_method: piped
  pre_tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

  tasks:
    - name: Run the maintenance
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: maintenance
        apply:
          tags: etcd
      tags: always

- name: Verify the result, and end the run
  ansible.builtin.import_playbook: plays/verify.yml
