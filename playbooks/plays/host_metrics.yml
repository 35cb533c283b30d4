---
# Serves the metrics of each host with kube_expose_metrics, and stops that without it. The role kubeadm does the same
# for the controller manager and the scheduler. See docs/monitoring.md.
- name: Set up the metrics of the hosts
  hosts: "{{ groups | quorum.kube.cluster_hosts(only=__scope | default(none)) }}"
  gather_facts: false
  become: true
  any_errors_fatal: false
  vars_files: [../vars/host_metrics.yml]
  vars:
    ansible_ssh_transfer_method: piped
  pre_tasks:
    - name: Skip the hosts without work
      ansible.builtin.meta: end_host
      when: "'host_metrics' in __skipped | default([])"
      tags: always

    - name: Load the topology
      ansible.builtin.import_tasks: ../tasks/topology.yml
      vars:
        __hosts_have_ended: true
        __roles: [host_metrics]

  tasks:
    - name: Set up the metrics of the hosts
      ansible.builtin.import_role:
        name: quorum.kube.host_metrics
        rolespec_validate: false  # The topology has validated the variables, and an error would show the secrets.
