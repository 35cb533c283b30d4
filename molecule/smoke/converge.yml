---
- name: Converge
  ansible.builtin.import_playbook: quorum.kube.site
