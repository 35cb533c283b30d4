---
- name: Get metrics-server, which the versions that need no build lack
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Download or build metrics-server
      ansible.builtin.command:
        argv: ["{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/tests/assets/fetch", metrics-server]
      changed_when: false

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
