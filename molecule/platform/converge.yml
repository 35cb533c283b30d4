---
- name: Converge
  ansible.builtin.import_playbook: ../../examples/platform/site.yml
