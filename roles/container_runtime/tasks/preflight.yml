---
- name: Check the source and the version of containerd
  ansible.builtin.assert:
    that:
      - container_runtime_source != 'local' or container_runtime_source_dir | length > 0
      - container_runtime_version is version('2.0', '>=')
    fail_msg: >-
      container_runtime_source: {{ container_runtime_source }},
      container_runtime_version: {{ container_runtime_version }},
      container_runtime_source_dir: '{{ container_runtime_source_dir }}'
      (expected containerd 2.0 or newer, and a directory if the source is local)
    quiet: true

- name: Get the state of the host
  ansible.builtin.import_tasks: inspect.yml

- name: Check the CPU architecture
  ansible.builtin.assert:
    that: __container_runtime_host.architecture in __container_runtime_architectures
    fail_msg: >-
      {{ inventory_hostname }}: unsupported architecture {{ __container_runtime_host.architecture }}
      (expected {{ __container_runtime_architectures | join(', ') }})
    quiet: true
