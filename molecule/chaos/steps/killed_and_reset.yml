---
- name: Kill site
  ansible.builtin.include_tasks: kill.yml
  vars:
    kill_seed: "{{ seed ~ ' back ' ~ count }}"

- name: Reset the hosts
  ansible.builtin.include_tasks: reset.yml
