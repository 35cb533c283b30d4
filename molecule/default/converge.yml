---
# The step `check` runs this on blank hosts (R1, L19).
- name: Set up /etc/hosts
  ansible.builtin.import_playbook: quorum.kube.hosts

- name: Set up SSH trust
  ansible.builtin.import_playbook: quorum.kube.ssh_trust

- name: Set up haproxy and keepalived
  ansible.builtin.import_playbook: quorum.kube.load_balancer
