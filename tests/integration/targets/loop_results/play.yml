---
- name: A host cannot replace the item of a loop
  hosts: "{{ {'kube_load_balancer': ['lb-1']} | quorum.kube.cluster_hosts }}"
  gather_facts: false
  vars:
    collection: "{{ lookup('ansible.builtin.config', 'COLLECTIONS_PATHS') | first }}/ansible_collections/quorum/kube"
    __playbook: maintenance
    __topology: {api_servers: [], etcd_members: [], control_plane: [], load_balancers: [lb-1], leaving: [], by_name: {lb-1: {node_name: lb-1}}}
  tasks:
    - name: Run the plan, which fails without a control plane
      block:
        - name: Get the state of the hosts
          ansible.builtin.include_tasks: "{{ collection }}/playbooks/tasks/nodes_plan.yml"
      rescue:
        - name: Continue
          ansible.builtin.meta: noop
      always:
        - name: Verify that the result has the name from the inventory
          ansible.builtin.assert:
            that:
              - __membership.results[0].has_lied
              - __membership.results[0].item == 'lb-1'
