---
- name: Add the first worker node
  hosts: localhost
  gather_facts: false
  tasks:
    # master-1 keeps running pods, because network.yml needs them on two nodes.
    - name: Edit the inventory
      ansible.builtin.copy:
        content: "{{ {'kube_node': {'hosts': {'master-1': {}, 'node-1': {'kube_node_ip': addresses}}}} | to_nice_yaml }}"
        dest: "{{ one_vm_project }}/inventory/worker.yml"
        mode: "0644"
      vars:
        addresses: "{{ one_vm_prefix }}186,{{ hostvars['node-1'].ansible_host }}"

    - name: Add the node
      ansible.builtin.include_tasks: ../default/steps/run.yml
      vars:
        arguments: ["{{ one_vm_project }}/site.yml"]

    - name: Verify the status
      ansible.builtin.include_tasks: ../default/steps/healthy.yml
