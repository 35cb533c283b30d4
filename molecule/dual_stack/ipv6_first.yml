---
- name: Create a cluster with IPv6 first, a VIP and routes
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Create and test the cluster
      ansible.builtin.include_tasks: steps/new_cluster.yml
      vars: {cluster: ipv6_first, version: "{{ operate_new_version }}"}

    - name: Verify NetworkPolicy and self-repair
      ansible.builtin.command: "{{ dual_network }} {{ item }}"
      changed_when: false
      loop: [policy, repair]
