---
- name: Run real API servers on the control plane nodes
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Run etcd and the API servers
      ansible.builtin.command:
        argv: ["{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab", apiservers]
      changed_when: true
