---
- name: Add a worker node
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Start a blank host
      ansible.builtin.command: "{{ operate_lab }} up --hosts node-2"
      changed_when: true

    - name: Write it into the inventory
      ansible.builtin.copy:
        content: "{{ dual_inventory | combine({'kube_node': {'hosts': {'node-2': {}}}}, recursive=true) | to_json }}"
        dest: "{{ operate_settings }}"
        mode: "0600"

    - name: Run add_node
      ansible.builtin.include_tasks: ../operate/steps/run.yml
      vars:
        arguments: [quorum.kube.add_node, --extra-vars=kube_add_node=node-2]

    - name: Test both families
      ansible.builtin.command: "{{ dual_network }} reach"
      changed_when: false
