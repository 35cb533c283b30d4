---
# The first task of a play with `serial` and `max_fail_percentage: 0`.
# After a host has become unreachable, Ansible starts the next batch despite that setting.
- name: Fail if an earlier batch has lost a host
  ansible.builtin.assert:
    that: ansible_play_hosts == ansible_play_hosts_all
    fail_msg: >-
      {{ ansible_play_hosts_all | difference(ansible_play_hosts) | join(', ') }} failed, so the run stops
      here; fix the error above and repeat the run
    quiet: true
  run_once: true
  tags: always
