---
- name: Stage the binaries and images
  ansible.builtin.import_playbook: ../default/programs.yml

- name: Set up the cloud
  hosts: localhost
  gather_facts: false
  tasks:
    - name: "L12: start a load balancer that cannot hairpin, harden the hosts, and move them behind the router"
      ansible.builtin.command:
        cmd: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab {{ item }}"
      loop: [balancer up, harden, cloud]
      changed_when: true

- name: Save the original state of the hosts
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Save the files, packages, routes and links
      ansible.builtin.script:
        cmd: ../cluster/steps/traces.sh remember
      changed_when: true
