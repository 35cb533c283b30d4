---
- name: Check the variables and the host
  ansible.builtin.import_tasks: inspect.yml
  tags:
    - container_runtime
    - container_runtime_preflight
    - container_runtime_install
    - container_runtime_configure
    - container_runtime_run
    - container_runtime_images

- name: Check whether containerd changes on a node
  when: __container_runtime_host.is_node and not ansible_check_mode
  tags: [container_runtime, container_runtime_install, container_runtime_configure, container_runtime_run]
  block:
    - name: Get the pending changes of the service
      quorum.kube.service_config:
        name: containerd
      module_defaults:
        quorum.kube.service_config: "{{ __container_runtime_service }}"
      check_mode: true
      diff: false
      changed_when: false
      when: not __container_runtime_incomplete
      register: __container_runtime_plan

    - name: Save whether the change can break pods
      ansible.builtin.set_fact:
        container_runtime_pending: >-
          {{ __container_runtime_incomplete or __container_runtime_unverified in __container_runtime_host.paths
             or __container_runtime_plan.written | length > 0 or 'restart' in __container_runtime_plan.steps }}

- name: Set up containerd
  ansible.builtin.import_tasks: set_up.yml
  when: not (container_runtime_defer_changes | bool and container_runtime_pending | default(false))
