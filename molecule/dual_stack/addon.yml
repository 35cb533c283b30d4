---
# A new cluster, because no run removes a built-in pod network.
- name: Create a cluster with a pod network from kube_addons
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Create and test the cluster
      ansible.builtin.include_tasks: steps/new_cluster.yml
      vars: {cluster: addon, version: "{{ operate_new_version }}"}
