---
- name: Stage the binaries and images
  ansible.builtin.import_playbook: ../default/programs.yml

- name: Stage the add-ons
  ansible.builtin.import_playbook: ../default/addons.yml

- name: Set up the router
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Start the advertisements, and remove the static route of node-1
      ansible.builtin.command: "{{ playbook_dir }}/steps/router.sh"
      changed_when: true
