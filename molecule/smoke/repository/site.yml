---
- name: Set up the hosts of the cluster
  ansible.builtin.import_playbook: playbooks/kubernetes.yml
