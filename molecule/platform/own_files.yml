---
# A new kubelet can create a new directory, such as pods-api in 1.37. reset would keep it as the owner's.
- name: Verify that the collection knows all files of a plain node
  hosts: kube_node
  gather_facts: false
  become: true
  tasks:
    - name: Get the files that a reset would keep
      quorum.kube.internal.membership_info:
        api_servers: []
        etcd_members: []
        with_own_files: true
      register: node

    - name: Verify that the node has no own file
      ansible.builtin.assert:
        that: node.own_files == []
        fail_msg: "{{ node.own_files }}"
        quiet: true
