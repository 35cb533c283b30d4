---
- name: Start the provider's balancer
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: "L12: start a balancer that loops back"
      ansible.builtin.command:
        argv: ["{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/molecule/lab/lab", balancer, up]
      changed_when: true

- name: Go on as the scenario cluster does
  ansible.builtin.import_playbook: ../cluster/prepare.yml

- name: Give the hosts a repository that has the programs
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Make it
      ansible.builtin.script:
        cmd: ../default/repository.sh cluster {{ kube_version }} {{ container_runtime_version }} {{ container_runtime_cni_version }}
      changed_when: true
