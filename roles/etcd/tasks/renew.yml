---
- name: Check the settings and the host
  ansible.builtin.import_tasks: preflight.yml

- name: Issue the certificates
  ansible.builtin.import_tasks: certificates.yml
