---
- name: Upgrade the cluster in one run
  ansible.builtin.import_playbook: ../operate/upgrade.yml
  vars:
    is_interrupted: false
