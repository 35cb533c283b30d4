---
- name: Prepare the hosts files
  ansible.builtin.import_playbook: hosts/prepare.yml

- name: Prepare the SSH keys
  ansible.builtin.import_playbook: ssh_trust/prepare.yml

- name: Prepare the interfaces and the user of keepalived
  ansible.builtin.import_playbook: keepalived/prepare.yml

- name: Start real API servers
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Run etcd and the API servers
      ansible.builtin.command: "{{ lab_command }} apiservers"
      changed_when: true
