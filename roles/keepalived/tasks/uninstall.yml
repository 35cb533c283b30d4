---
- name: Look for what this role has set up
  ansible.builtin.command:
    argv: "{{ ['ls', '-1d'] + __keepalived_asked }}"
  register: __keepalived_found
  changed_when: false
  failed_when: false
  check_mode: false
  tags: [keepalived, keepalived_uninstall]

- name: Put the host back
  ansible.builtin.include_tasks:
    file: revert.yml
    apply:
      tags: [keepalived, keepalived_uninstall]
  when: __keepalived_ours
  tags: [keepalived, keepalived_uninstall]
