---
- name: Set up the binaries and images of a cluster
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Download or build what is missing
      ansible.builtin.command:
        argv: ["{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab", programs]
      changed_when: false

    - name: Load the versions that the lab has added to its inventory
      ansible.builtin.meta: refresh_inventory
