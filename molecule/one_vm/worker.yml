---
- name: Add the first worker node
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Start another host
      ansible.builtin.command: "{{ one_vm_lab }} up --hosts master-1,node-1"
      changed_when: true

    - name: Set up the connections
      ansible.builtin.import_tasks: steps/connections.yml

    - name: Edit the inventory
      ansible.builtin.copy:
        content: "{{ {'kube_node': {'hosts': {'node-1': {}}}} | to_nice_yaml }}"
        dest: "{{ one_vm_project }}/inventory/worker.yml"
        mode: "0644"

    - name: Add the node
      ansible.builtin.import_tasks: steps/site.yml
      vars:
        arguments: quorum.kube.add_node --extra-vars=kube_add_node=node-1

    - name: The control plane node has its taint now, as in any cluster with worker nodes
      ansible.builtin.command: "{{ one_vm_kubectl }} get node/vm-1 --output=jsonpath={.spec.taints[*].key}"
      register: taints
      changed_when: false
      failed_when: taints.stdout != 'node-role.kubernetes.io/control-plane'

    - name: A run of site changes nothing
      ansible.builtin.import_tasks: steps/site.yml
      vars:
        unchanged: true
