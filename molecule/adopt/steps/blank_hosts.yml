---
- name: Replace all hosts with blank ones
  ansible.builtin.command:
    argv: "{{ adopt_shell + ['blank_hosts ' ~ groups.all | join(' ')] }}"
  changed_when: true
