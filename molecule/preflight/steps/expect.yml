---
# Runs ansible-playbook with `arguments` after `script` has run on `targets`. With `rejected`, the run must fail before
# any change, and its output must match that pattern.
- name: Prepare the hosts
  ansible.builtin.command:
    argv: ["{{ lab }}", exec, "{{ item }}", --, sh, -ec, "{{ script }}"]
  loop: "{{ targets | default([]) }}"
  changed_when: true

- name: Run the playbook
  ansible.builtin.include_tasks: ../../site/steps/run.yml

- name: Verify the result
  ansible.builtin.assert:
    that: >-
      (ran.rc != 0 and ran.stdout is search(rejected) and ran.stdout is not search('changed=[1-9]'))
      if rejected is defined else ran.rc == 0
    fail_msg: "{{ ran.stdout_lines + ran.stderr_lines }}"
    quiet: true
