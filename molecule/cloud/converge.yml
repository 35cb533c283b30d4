---
- name: Converge
  ansible.builtin.import_playbook: ../../examples/public-cloud/site.yml
