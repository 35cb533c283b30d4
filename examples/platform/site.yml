---
- name: Set up a highly available Kubernetes cluster with its add-ons
  ansible.builtin.import_playbook: quorum.kube.site
