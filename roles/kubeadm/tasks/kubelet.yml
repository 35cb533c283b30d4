---
# Pods keep running while the kubelet restarts.
- name: Update the kubelet of a running node
  quorum.kube.internal.kubelet_update:
    node_name: "{{ kubeadm_node_name }}"
    configuration: "{{ kubeadm_state.kubelet_drop_in }}"
    schedulable: "{{ kubeadm_schedulable }}"
    force: "{{ kubeadm_drain_force }}"
    pod_network: "{{ __kubeadm_pod_network }}"
    config: "{{ __kubeadm_kubelet_service.config }}"
    files: "{{ __kubeadm_kubelet_service.files }}"

- name: Restore swap
  ansible.builtin.import_tasks: restore_swap.yml
