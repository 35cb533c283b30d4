---
# Saves a snapshot, then updates one etcd member at a time to etcd_version, the leader last.
# etcd supports only steps of one minor version, from a recent patch version.
- name: Begin the run
  ansible.builtin.import_playbook: plays/begin.yml
  vars: {__playbook: etcd_upgrade}

- name: Check the cluster before the first change
  ansible.builtin.import_playbook: plays/baseline.yml

- name: Run the etcd upgrade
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
      vars:
        __roles: [etcd]

  tasks:
    - name: Update etcd to the desired version
      ansible.builtin.include_role:
        name: quorum.kube.etcd
        tasks_from: upgrade/members
        apply:
          tags: etcd
      tags: always

- name: Verify the result, and end the run
  ansible.builtin.import_playbook: plays/verify.yml
