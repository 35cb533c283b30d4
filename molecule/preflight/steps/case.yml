---
# Injects `fault`, runs preflight, and reverts the fault with `repair`.
# `rows` lists the severity, host and variable of all expected findings, in order. The output must contain `texts`.
- name: "Test {{ case }}"
  block:
    - name: "Create the fault of {{ case }}"
      ansible.builtin.command:
        argv: "{{ shell + ['--args=' ~ fault] }}"
      changed_when: true
      when: fault | length > 0

    - name: "Run preflight for {{ case }}"
      ansible.builtin.command:
        argv: "{{ ['ansible-playbook', 'quorum.kube.preflight'] + sources + arguments }}"
      environment:
        ANSIBLE_FORCE_COLOR: "0"
        ANSIBLE_NOCOLOR: "1"
      register: run
      changed_when: false
      failed_when: false

    - name: "Verify the findings and the exit code of {{ case }}"
      ansible.builtin.assert:
        that:
          - found == rows
          - texts | reject('in', run.stdout) | length == 0
          - run.rc == (2 if rows | select('match', 'error') | list | length > 0 else 0)
          - run.stdout is search('changed=0')
          - run.stdout is not search('changed=[1-9]')
        fail_msg: "{{ run.stdout_lines + ['exit code ' ~ run.rc] + found }}"
        quiet: true
      vars:
        found: >-
          {{ run.stdout_lines | select('match', '(error|warning) ')
             | map('regex_replace', '^(\S+) +(\S+) +(\S+).*', '\1 \2 \3') }}
  always:
    - name: "Remove the fault of {{ case }}"
      ansible.builtin.command:
        argv: "{{ shell + ['--args=' ~ repair] }}"
      changed_when: true
      when: repair | length > 0
