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
         or __container_runtime_plan.written | length > 0 or 'restart' in __container_runtime_plan.steps }}
