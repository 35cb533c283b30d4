---
# Sets `actual` to the Node objects by name, independently of the collection's client.
- name: Get the nodes with kubectl
  ansible.builtin.command:
    argv: ["{{ kubectl }}", "--kubeconfig={{ kubeconfig }}", get, nodes, --output=json]
  changed_when: false
  register: node_list

- name: Save the nodes by name
  ansible.builtin.set_fact:
    actual: >-
      {{ dict(nodes | map(attribute='metadata.name') | zip(nodes)) }}
  vars:
    nodes: "{{ (node_list.stdout | from_json)['items'] }}"
