---
- name: Verify that the status shows no problem, except for the machine's disk
  ansible.builtin.assert:
    that: ran.stdout is search(healthy)
    fail_msg: "{{ ran.stdout_lines[-60:] }}"
    quiet: true
  vars:
    healthy: 'everything is healthy|problems \(\d+\):(\n  the file system of \S+ on \S+ is \d+% full.*)+(?!.|\n  )'
