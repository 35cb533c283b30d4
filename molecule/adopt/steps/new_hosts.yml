---
# Adds the hosts `names` to `group` in the discovered inventory, and gives them the repository of `version`.
- name: Add the hosts to the inventory
  ansible.builtin.copy:
    content: "{{ {group: members, 'blank': members} | to_nice_yaml }}"
    dest: "{{ adopt_inventory }}/more_hosts.yml"
    mode: "0644"
  vars:
    members: {hosts: "{{ dict(names | product([{}])) }}"}

- name: Create the package repository on each
  ansible.builtin.command:
    argv: "{{ adopt_shell + ['repository ' ~ item ~ ' ' ~ version] }}"
  changed_when: true
  loop: "{{ names }}"
