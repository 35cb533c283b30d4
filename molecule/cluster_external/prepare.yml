---
- name: Start the provider's load balancer
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: "L12: start a load balancer that cannot hairpin"
      ansible.builtin.command:
        argv: ["{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab", balancer, up]
      changed_when: true

- name: Run the preparation of the scenario cluster
  ansible.builtin.import_playbook: ../cluster/prepare.yml

- name: Create a package repository with the binaries
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Create the repository
      ansible.builtin.script:
        cmd: ../default/repository.sh cluster {{ kube_version }} {{ container_runtime_version }} {{ container_runtime_cni_version }}
      changed_when: true
