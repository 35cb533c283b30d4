---
- name: Look for what this role has set up
  ansible.builtin.command:
    argv: "{{ ['ls', '-1d'] + __container_runtime_own_traces }}"
  register: __container_runtime_found
  changed_when: false
  failed_when: false
  check_mode: false
  tags: [container_runtime, container_runtime_uninstall]

- name: Put the host back
  ansible.builtin.include_tasks:
    file: revert.yml
    apply:
      tags: [container_runtime, container_runtime_uninstall]
  when: __container_runtime_found.stdout_lines | intersect(__container_runtime_own_traces) | length > 0
  tags: [container_runtime, container_runtime_uninstall]
