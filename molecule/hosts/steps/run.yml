---
# Runs a playbook from the command line with the scenario's inventory, and registers `run`.
- name: Run the playbook
  ansible.builtin.command:
    argv: "{{ ['ansible-playbook'] + (ansible_inventory_sources | map('regex_replace', '^', '--inventory=') | list) + [playbook] + arguments }}"
  environment:
    ANSIBLE_FORCE_COLOR: "0"
    ANSIBLE_NOCOLOR: "1"
    # Molecule sends failures to stderr, but users see them on stdout.
    ANSIBLE_DISPLAY_FAILED_STDERR: "0"
  vars:
    arguments: []
  register: run
  changed_when: true
  failed_when: run.rc not in expected_codes
