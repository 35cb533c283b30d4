---
- name: Stage the binaries and images
  ansible.builtin.import_playbook: ../default/programs.yml

- name: Stage the add-ons
  ansible.builtin.import_playbook: ../default/addons.yml

- name: Start the storage of the backups
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Install the programs without their exporters, and start no service
      ansible.builtin.apt:
        name: [curl, openssl, prometheus, restic]
        install_recommends: false
        policy_rc_d: 101
        update_cache: true
      vars:
        ansible_python_interpreter: /usr/bin/python3
      when: "['/usr/bin/curl', '/usr/bin/openssl', '/usr/bin/prometheus', '/usr/bin/restic'] | reject('exists') | length > 0"

    - name: Start the storage
      ansible.builtin.command:
        cmd: "{{ lab_command }} storage up"
      changed_when: true
