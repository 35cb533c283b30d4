---
- name: Start the storage of the backups, outside the hosts
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Install the programs without their exporters, and start no service
      ansible.builtin.apt:
        name: [prometheus, rclone, restic]
        install_recommends: false
        policy_rc_d: 101
        update_cache: true
      vars:
        ansible_python_interpreter: /usr/bin/python3
      when: "['/usr/bin/prometheus', '/usr/bin/rclone', '/usr/bin/restic'] | reject('exists') | length > 0"

    - name: Delete the files of an earlier run
      ansible.builtin.file:
        path: "{{ operations_dir }}/{{ item }}"
        state: absent
      loop: [controller, repository, prometheus]

    - name: Start the storage
      ansible.builtin.import_tasks: steps/storage.yml
