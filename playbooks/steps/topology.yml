---
# Computes the site once for all hosts and plays of a run, and again where a play has hosts that no play before it had:
# the topology filter reads the variables of every host. Those of the roles in __roles are judged in the same run as the inventory.
- name: Read the site from the inventory
  ansible.builtin.set_fact:
    __topology: "{{ hostvars | quorum.kube.topology(groups, __roles | default([])) }}"
  run_once: true
  when: ansible_play_hosts | map('extract', hostvars) | selectattr('__topology', 'undefined') | length > 0
  tags: always
