---
# Pods keep running while the kubelet restarts, but a few settings apply only to a node without pods.
- name: Update the kubelet of a running node
  vars:
    __kubeadm_drains: "{{ kubeadm_kubelet.drain | default(false) and kubeadm_kubelet.pending == 'rolling' }}"
    __kubeadm_api_host: "{{ kubeadm_control_plane_host or __kubeadm_control_plane_hosts[0] }}"
  block:
    - name: Drain the node
      quorum.kube.internal.node_drain:
        name: "{{ kubeadm_node_name }}"
        timeout_seconds: "{{ kubeadm_drain_timeout_seconds }}"
        force: "{{ kubeadm_drain_force }}"
      delegate_to: "{{ __kubeadm_api_host }}"
      when: __kubeadm_drains

    - name: Update the kubelet
      quorum.kube.internal.kubelet_update:
        node_name: "{{ kubeadm_node_name }}"
        configuration: "{{ kubeadm_state.kubelet_drop_in }}"
        schedulable: "{{ kubeadm_schedulable }}"
        force: "{{ __kubeadm_forces_all }}"
        was_unready: "{{ kubeadm_kubelet.pending | default('') == 'isolated' }}"
        verify_ignore: "{{ kubeadm_verify_ignore }}"
        pod_network: "{{ __kubeadm_pod_network }}"
        config: "{{ __kubeadm_kubelet_service.config }}"
        files: "{{ __kubeadm_kubelet_service.files }}"

  always:
    - name: Run the tasks before the uncordon
      ansible.builtin.include_tasks: "{{ kubeadm_before_uncordon }}"
      when: kubeadm_before_uncordon | length > 0

    - name: Uncordon the node, and wait for the evicted workloads
      quorum.kube.internal.node_drain:
        name: "{{ kubeadm_node_name }}"
        state: "{{ item }}"
        timeout_seconds: "{{ kubeadm_drain_timeout_seconds }}"
        force: "{{ kubeadm_drain_force }}"
      loop: [schedulable, recovered]
      loop_control:
        break_when: __kubeadm_update is failed or __kubeadm_update is unreachable
      register: __kubeadm_update
      delegate_to: "{{ __kubeadm_api_host }}"
      when: __kubeadm_drains

- name: Restore swap
  ansible.builtin.import_tasks: restore_swap.yml
