---
- name: Verify that the upgrade has kept the settings
  hosts: localhost
  gather_facts: false
  vars_files: [settings/values.yml]
  tasks:
    - name: Verify the settings
      ansible.builtin.include_tasks: settings/verify.yml
      vars:
        is_added: true
