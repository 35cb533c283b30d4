---
- name: Check the values and the host before anything changes
  ansible.builtin.import_tasks: preflight.yml
  tags: [haproxy, haproxy_preflight, haproxy_install, haproxy_permit, haproxy_configure, haproxy_run]

- name: Keep what the host has of its own
  ansible.builtin.import_tasks: back_up_config.yml
  tags: [haproxy, haproxy_install, haproxy_configure]

- name: Install haproxy
  ansible.builtin.include_tasks:
    file: install.yml
    apply:
      tags: [haproxy, haproxy_install]
  when: not __haproxy_installed
  tags: [haproxy, haproxy_install]

- name: Allow haproxy its addresses and ports
  ansible.builtin.include_tasks:
    file: permit.yml
    apply:
      tags: [haproxy, haproxy_permit]
  when: haproxy_bind_nonlocal | bool or __haproxy_selinux_needed
  tags: [haproxy, haproxy_permit]

- name: Configure and run haproxy
  ansible.builtin.import_tasks: run.yml
  tags: [haproxy, haproxy_configure, haproxy_run]
