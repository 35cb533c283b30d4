---
# To kill at the same tasks again, set QUORUM_SEED to the printed seed.
- name: Test that an interrupted run can be repeated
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

    - name: "Kill site at random tasks with the seed {{ seed }}"
      ansible.builtin.include_tasks: steps/kill.yml
      vars:
        kill_seed: "{{ seed ~ ' ' ~ count }}"
      loop: "{{ range(kills) | list }}"
      loop_control:
        loop_var: count

    - name: Run site to the end
      ansible.builtin.include_tasks: ../site/steps/run.yml
      vars:
        arguments: [quorum.kube.site]

    - name: Verify that the cluster is healthy
      ansible.builtin.assert:
        that:
          - ran.rc == 0
          - ran.stdout is search(healthy_status)
        fail_msg: "{{ ran.stdout }}"

    - name: Verify that another run changes nothing
      ansible.builtin.include_tasks: ../site/steps/run.yml
      vars:
        arguments: [quorum.kube.site]
        unchanged: true
