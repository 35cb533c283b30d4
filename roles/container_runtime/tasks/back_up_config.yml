---
# A package writes a configuration of its own over none, and that one is not of before.
- name: Keep the configuration of before
  ansible.builtin.command:
    argv: [cp, --archive, --no-clobber, "{{ __container_runtime_config }}", "{{ __container_runtime_before }}"]
  changed_when: true
  when: __container_runtime_kept
