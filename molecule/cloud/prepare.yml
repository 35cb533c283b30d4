---
- name: Stage the binaries and images
  ansible.builtin.import_playbook: ../default/programs.yml

- name: Set up the cloud
  hosts: localhost
  gather_facts: false
  tasks:
    # The load balancer comes last, because a new address deletes the routes to it.
    - name: "L12: harden the hosts, move them behind the router, and start a load balancer that cannot hairpin"
      ansible.builtin.command:
        cmd: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab {{ item }}"
      loop: [harden, cloud, balancer up]
      changed_when: true

- name: Save the original state of the hosts
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Save the files, packages, routes and links
      ansible.builtin.script:
        cmd: ../default/steps/traces.sh remember
      changed_when: true
