---
- name: Set up Kubernetes
  ansible.builtin.import_playbook: quorum.kube.site
