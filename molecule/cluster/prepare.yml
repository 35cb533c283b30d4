---
- name: Stage the binaries and images
  ansible.builtin.import_playbook: ../default/programs.yml

- name: Save the original state of the hosts
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Save the files, packages, routes and links
      ansible.builtin.script:
        cmd: steps/traces.sh remember
      changed_when: true
