---
- name: Create a cluster with IPv4 first
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Create and test the cluster
      ansible.builtin.include_tasks: steps/new_cluster.yml
      vars: {cluster: ipv4_first, version: "{{ operate_old_version }}"}
