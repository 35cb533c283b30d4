---
# Runs ansible-playbook with `arguments` on the scenario's inventory, and registers `ran`.
# With `rejected`, the run must fail, and its output must match that pattern.
- name: "Run the playbook: {{ arguments | first }}"
  ansible.builtin.command:
    argv: "{{ operate_command + arguments }}"
  environment:
    ANSIBLE_FORCE_COLOR: "0"
    ANSIBLE_NOCOLOR: "1"
    ANSIBLE_DISPLAY_FAILED_STDERR: "0"
  register: ran
  changed_when: ran.stdout is search('changed=[1-9]')
  failed_when: (ran.rc == 0 or ran.stdout is not search(rejected)) if rejected is defined else ran.rc != 0
