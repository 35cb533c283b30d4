---
- name: Check the values and the host before anything changes
  ansible.builtin.import_tasks: preflight.yml
  tags: [etcd, etcd_preflight, etcd_install, etcd_certificates, etcd_configure, etcd_run]

- name: Install the programs
  ansible.builtin.include_tasks:
    file: install.yml
    apply:
      tags: [etcd, etcd_install]
  when: not __etcd_installed
  tags: [etcd, etcd_install]

- name: Make the authority
  ansible.builtin.include_tasks:
    file: ca.yml
    apply:
      tags: [etcd, etcd_certificates]
  when: __etcd_ca_certificate is not exists
  tags: [etcd, etcd_certificates]

- name: Give the member its certificates
  ansible.builtin.import_tasks: certificates.yml
  tags: [etcd, etcd_certificates]

- name: See what this host is to the cluster
  ansible.builtin.import_tasks: member_state.yml
  tags: [etcd, etcd_configure, etcd_run]

- name: Configure the member
  ansible.builtin.import_tasks: configure.yml
  tags: [etcd, etcd_configure]

- name: Run the member
  ansible.builtin.import_tasks: run.yml
  tags: [etcd, etcd_run]
