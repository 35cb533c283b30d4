---
- name: Get the pending changes of the service
  quorum.kube.internal.service_config:
    name: containerd
  module_defaults:
    quorum.kube.internal.service_config: "{{ __container_runtime_service }}"
  check_mode: true
  diff: false
  changed_when: false
  when: not __container_runtime_incomplete
  register: __container_runtime_plan

- name: Save whether the change can break pods
  ansible.builtin.set_fact:
    container_runtime_pending: >-
      {{ __container_runtime_incomplete or __container_runtime_unverified in container_runtime_state.paths
         or container_runtime_state.kernel_changes or __container_runtime_plan.written | length > 0 or 'restart' in __container_runtime_plan.steps }}

# A containerd that is stopped, or whose last change has failed, may be unable to stop a pod.
- name: Get the fields that change
  quorum.kube.internal.config_files:
    files: ["{{ __container_runtime_config_files[0] | combine({'validate': ''}) }}"]
  check_mode: true
  diff: false
  changed_when: false
  when:
    - container_runtime_pending
    - __container_runtime_unverified not in container_runtime_state.paths
    - "'start' not in __container_runtime_plan.steps | default([])"
  register: __container_runtime_fields

- name: Save whether the node needs a drain, or may still be drained
  ansible.builtin.set_fact:
    container_runtime_drain: "{{ __container_runtime_fields.diff | default([]) | quorum.kube.internal.runtime_needs_drain }}"
    container_runtime_resumed: "{{ __container_runtime_unverified in container_runtime_state.paths }}"
