---
- name: Test a power failure of all nodes
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Stop and start the hosts
      ansible.builtin.command: "{{ operate_lab }} {{ item.0 }} {{ item.1 }}"
      changed_when: true
      loop: "{{ ['kill', 'start'] | product(dual_inventory.kube_node.hosts) }}"

    - name: Test both families
      ansible.builtin.command: "{{ dual_network }} reach --seconds=300"
      changed_when: false
