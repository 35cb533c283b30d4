---
# Before anything is installed: a run that is killed later still knows what the host had of its own.
- name: Keep the configuration of before
  ansible.builtin.copy:
    src: "{{ haproxy_config_path }}"
    dest: "{{ __haproxy_before }}"
    remote_src: true
    force: false
    mode: preserve
  when: haproxy_config_path in __haproxy_found.stdout_lines and not __haproxy_ours
