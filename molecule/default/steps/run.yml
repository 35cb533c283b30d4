---
# Runs ansible-playbook with `arguments` on the scenario's inventory, and registers `ran`. To follow it, read lab_dir/playbooks.log.
# With `rejected`, the run must fail, and its output must match that pattern. With `kill_at`, it is killed when that task changes a host.
# With `interrupt_at`, it gets Ctrl-C after a line with that text.
- name: "Run the playbook: {{ arguments | first | basename }}"
  ansible.builtin.command:
    argv: "{{ (killer if kill_at is defined else interrupter if interrupt_at is defined else []) + playbook_command + arguments }}"
  vars:
    killer: ["{{ ansible_playbook_python }}", "{{ lab_root }}/molecule/default/steps/kill_at.py", "{{ kill_at }}"]
    interrupter: ["{{ ansible_playbook_python }}", "{{ lab_root }}/molecule/default/steps/interrupt_at.py", "{{ interrupt_at }}"]
  environment:
    ANSIBLE_FORCE_COLOR: "0"
    ANSIBLE_NOCOLOR: "1"
    ANSIBLE_DISPLAY_FAILED_STDERR: "0"
    ANSIBLE_LOG_PATH: "{{ lab_dir }}/playbooks.log"
  delegate_to: localhost
  become: false
  run_once: true
  register: ran
  changed_when: ran.stdout is search('changed=[1-9]')
  failed_when: (ran.rc == 0 or (ran.stdout ~ ran.stderr) is not search(rejected)) if rejected is defined else ran.rc != 0
