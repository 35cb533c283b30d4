---
# Kills site at a task chosen by `kill_seed`. In this scenario, tasks 20 to 109 change the hosts.
- name: "Kill site in round {{ count }}"
  ansible.builtin.include_tasks: ../../site/steps/run.yml
  vars:
    prefix: ["{{ ansible_playbook_python }}", "{{ kill_at }}", "{{ range(20, 110) | random(seed=kill_seed) }}"]
    arguments: [quorum.kube.site]

- name: Verify that site ran until it was killed
  ansible.builtin.assert:
    that: ran.stdout is search('killed in task')
    fail_msg: "{{ ran.stdout }}"
    quiet: true
