---
- name: Set up a Kubernetes cluster
  ansible.builtin.import_playbook: quorum.kube.site
