---
# The filter reads the variables of every host, so it runs only if a host of the play does not have the fact yet.
# It also validates the variables of the roles in __roles.
- name: Load the topology from the inventory
  ansible.builtin.set_fact:
    __topology: "{{ hostvars | quorum.kube.topology(groups, __roles | default([])) }}"
  run_once: true
  when: ansible_play_hosts | map('extract', hostvars) | selectattr('__topology', 'undefined') | length > 0
  tags: always
