---
- name: Start the lab
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Start one host
      ansible.builtin.command: "{{ one_vm_lab }} up --hosts master-1"
      changed_when: true
