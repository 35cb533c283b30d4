---
# Every node needs a route to the pods of a new node, even if --limit excludes it.
- name: Update the pod routes on excluded hosts
  ansible.builtin.include_tasks:
    file: network/routes.yml
    apply:
      delegate_to: "{{ __kubeadm_excluded_node.name }}"
      ignore_unreachable: true
      tags: [kubeadm, kubeadm_network]
  loop: "{{ __kubeadm_excluded_nodes if kubeadm_update_excluded_hosts | bool else [] }}"
  loop_control:
    loop_var: __kubeadm_excluded_node
    label: "{{ __kubeadm_excluded_node.name }}"
  vars:
    kubeadm_node_name: "{{ __kubeadm_excluded_node.node_name }}"

- name: Warn about outdated pod routes on excluded hosts
  ansible.builtin.debug:
    msg: >-
      --limit excludes {{ __kubeadm_excluded_nodes | map(attribute='name') | join(', ') }}, which cannot reach
      the pods of new nodes until you run: ansible-playbook quorum.kube.kubeadm --tags kubeadm_network
  when: not kubeadm_update_excluded_hosts | bool
