---
- name: Check the values and the host before anything changes
  ansible.builtin.import_tasks: preflight.yml
  tags: [keepalived, keepalived_preflight, keepalived_install, keepalived_configure, keepalived_firewall, keepalived_run]

- name: Keep what the host has of its own
  ansible.builtin.import_tasks: back_up_config.yml
  tags: [keepalived, keepalived_install, keepalived_configure]

- name: Install keepalived
  ansible.builtin.include_tasks:
    file: install.yml
    apply:
      tags: [keepalived, keepalived_install]
  when: not __keepalived_installed
  tags: [keepalived, keepalived_install]

- name: Let VRRP through the firewall
  ansible.builtin.include_tasks:
    file: firewall.yml
    apply:
      tags: [keepalived, keepalived_firewall]
  when: keepalived_firewall != 'none' and __keepalived_configurable
  tags: [keepalived, keepalived_firewall]

- name: Configure and run keepalived
  ansible.builtin.import_tasks: run.yml
  tags: [keepalived, keepalived_configure, keepalived_run]
