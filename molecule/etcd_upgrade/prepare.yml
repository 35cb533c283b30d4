---
- name: Prepare as for a restore, with all minor versions
  ansible.builtin.import_playbook: ../etcd_restore/steps/programs.yml
  vars:
    etcd_versions: [3.5.33, 3.6.14, 3.7.3]
