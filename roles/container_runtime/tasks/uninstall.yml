---
- name: Get the managed files of containerd
  quorum.kube.internal.container_runtime_info:
    source: "{{ container_runtime_source }}"
    paths:
      - "{{ __container_runtime_drop_in }}"
      - "{{ __container_runtime_backup }}"
      - "{{ __container_runtime_package_record }}"
  register: __container_runtime_host
  tags: [container_runtime, container_runtime_uninstall]

- name: Remove containerd and the CNI plugins
  ansible.builtin.include_tasks:
    file: revert.yml
    apply:
      tags: [container_runtime, container_runtime_uninstall]
  when: __container_runtime_host.paths | length > 0
  tags: [container_runtime, container_runtime_uninstall]
