---
- name: Check the variables and the host
  ansible.builtin.import_tasks: inspect.yml

- name: Check whether containerd changes on a node
  ansible.builtin.import_tasks: pending.yml
  when: container_runtime_state.is_node
