---
# Runs ansible-playbook with `arguments` on the scenario's inventory, and registers the result as `ran`.
- name: "Run the playbook: {{ arguments | join(' ') }}"
  ansible.builtin.command:
    argv: "{{ prefix | default([]) + ['ansible-playbook'] + inventories + arguments }}"
  environment:
    ANSIBLE_FORCE_COLOR: "0"
    ANSIBLE_NOCOLOR: "1"
    ANSIBLE_DISPLAY_FAILED_STDERR: "0"
    QUORUM_LAB_USER: "{{ user | default(lookup('env', 'QUORUM_LAB_USER')) }}"
  vars:
    inventories: "{{ ansible_inventory_sources | map('regex_replace', '^', '--inventory=') | list }}"
  register: ran
  changed_when: false
  failed_when: false

# All hosts see the disk of the machine, however full it is.
- name: Save the pattern of a healthy status
  ansible.builtin.set_fact:
    healthy_status: 'everything is healthy|problems \(\d+\):(\n  the file system of \S+ on \S+ is \d+% full;.*)+\n(?!  )'

- name: Verify that the run succeeded and changed nothing
  ansible.builtin.assert:
    that:
      - ran.rc == 0
      - ran.stdout is not search('changed=[1-9]')
      - ran.stdout is search(healthy_status)
    fail_msg: "{{ ran.stdout }}"
    quiet: true
  when: unchanged | default(false)
