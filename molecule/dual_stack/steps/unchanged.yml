---
- name: Run site again
  ansible.builtin.include_tasks: ../../operate/steps/run.yml
  vars:
    arguments: [quorum.kube.site, --diff]

- name: Verify that it has changed nothing
  ansible.builtin.assert:
    that: ran is not changed
    fail_msg: "{{ ran.stdout_lines }}"
    quiet: true

- name: Verify the status
  ansible.builtin.include_tasks: ../../adopt/steps/healthy.yml
