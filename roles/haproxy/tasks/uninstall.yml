---
- name: Look for what this role has set up
  ansible.builtin.command:
    argv: "{{ ['ls', '-1d'] + __haproxy_asked }}"
  register: __haproxy_found
  changed_when: false
  failed_when: false
  check_mode: false
  tags: [haproxy, haproxy_uninstall]

- name: Put the host back
  ansible.builtin.include_tasks:
    file: revert.yml
    apply:
      tags: [haproxy, haproxy_uninstall]
  when: __haproxy_ours
  tags: [haproxy, haproxy_uninstall]
