---
- name: Check the variables and the host
  ansible.builtin.import_tasks: inspect.yml

- name: Check whether containerd changes on a node
  ansible.builtin.import_tasks: pending.yml
  when: __container_runtime_host.is_node
