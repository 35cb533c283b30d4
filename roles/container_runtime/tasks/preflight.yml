---
- name: Refuse values that cannot work
  ansible.builtin.assert:
    that:
      - container_runtime_source != 'local' or container_runtime_source_dir | length > 0
      - container_runtime_version is version('2.0', '>=')
    fail_msg: >-
      container_runtime_source_dir: '{{ container_runtime_source_dir }}' with container_runtime_source: {{ container_runtime_source }},
      container_runtime_version: {{ container_runtime_version }} (expected a folder with source local, and containerd 2.0 or newer)
    quiet: true

- name: Look for what the host has
  ansible.builtin.import_tasks: inspect.yml

- name: Refuse a machine without programs
  ansible.builtin.assert:
    that: __container_runtime_found.machine in __container_runtime_architectures
    fail_msg: >-
      {{ inventory_hostname }}: no releases for {{ __container_runtime_found.machine }}
      (expected {{ __container_runtime_architectures | join(', ') }})
    quiet: true
