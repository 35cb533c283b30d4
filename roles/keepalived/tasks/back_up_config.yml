---
# Before anything is installed: a run that is killed later still knows what the host had of its own.
- name: Keep the configuration of before
  ansible.builtin.copy:
    src: "{{ keepalived_config_path }}"
    dest: "{{ __keepalived_before }}"
    remote_src: true
    force: false
    mode: preserve
  when: keepalived_config_path in __keepalived_found.stdout_lines and not __keepalived_ours
