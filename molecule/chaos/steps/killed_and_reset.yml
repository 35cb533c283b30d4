---
- name: "Kill site in round {{ count }}"
  ansible.builtin.include_tasks: ../../site/steps/run.yml
  vars:
    prefix: ["{{ ansible_playbook_python }}", "{{ kill_at }}", "{{ range(5, 85) | random(seed=seed ~ ' back ' ~ count) }}"]
    arguments: [quorum.kube.site]

- name: Reset the hosts
  ansible.builtin.include_tasks: reset.yml
