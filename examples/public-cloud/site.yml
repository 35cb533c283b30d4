---
- name: Set up a highly available Kubernetes cluster
  ansible.builtin.import_playbook: quorum.kube.site
