---
# Ends the run with the message __reason, and leaves no lock behind.
- name: Unlock the cluster
  ansible.builtin.import_tasks: unlock.yml

- name: Stop the run
  ansible.builtin.fail:
    msg: "{{ __reason }}"
  run_once: true
  any_errors_fatal: true
  tags: always
