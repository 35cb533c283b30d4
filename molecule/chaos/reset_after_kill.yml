---
- name: Test that an interrupted run can be reset
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    kill_at: "{{ lookup('env', 'MOLECULE_SCENARIO_DIRECTORY') }}/kill_at.py"
    kills: "{{ lookup('env', 'QUORUM_KILLS') | default('3', true) | int }}"
  tasks:
    - name: Choose a seed
      ansible.builtin.set_fact:
        seed: "{{ lookup('env', 'QUORUM_SEED') or lookup('pipe', 'date +%s') }}"

    - name: Reset the hosts
      ansible.builtin.include_tasks: steps/reset.yml

    - name: "Kill site and reset the hosts, with the seed {{ seed }}"
      ansible.builtin.include_tasks: steps/killed_and_reset.yml
      loop: "{{ range(kills) | list }}"
      loop_control:
        loop_var: count
