---
# Shows the state of the cluster and all its problems, and changes nothing. See docs/guides/troubleshooting.md.
- name: Check the settings of Ansible
  ansible.builtin.import_playbook: plays/ansible_settings.yml

- name: Show the state of the cluster
  hosts: "{{ groups | quorum.kube.cluster_hosts }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  tags: [always, status]
  vars_files: [vars/ssh_trust.yml, vars/status.yml]
  vars:
    ansible_ssh_transfer_method: piped
  module_defaults:
    quorum.kube.internal.status: "{{ __status_results }}"
  tasks:
    - name: Load the topology
      ansible.builtin.import_tasks: tasks/topology.yml

    - name: Check the hosts
      ansible.builtin.import_tasks: tasks/health.yml

    - name: Show the status
      quorum.kube.internal.status:
      run_once: true
