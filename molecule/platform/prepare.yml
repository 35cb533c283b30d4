---
- name: Stage the binaries and images
  ansible.builtin.import_playbook: ../default/programs.yml

- name: Stage the add-ons
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Download or build their images
      ansible.builtin.command:
        argv:
          - "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}/tests/assets/fetch"
          - addon-images@{{ hostvars[groups['kube_node'][0]].kube_version }}
      changed_when: false

    - name: Create their manifests without the internet
      ansible.builtin.command:
        argv: ["{{ playbook_dir }}/steps/sources.sh", "{{ hostvars[groups['kube_node'][0]].platform_addons_dir }}"]
      changed_when: true

- name: Start the storage of the backups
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

    - name: Start the storage
      ansible.builtin.command:
        cmd: "{{ lab_command }} storage up"
      changed_when: true
