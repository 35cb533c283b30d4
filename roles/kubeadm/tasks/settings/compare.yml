---
- name: Get the settings of the control plane
  quorum.kube.internal.control_plane_settings_info:
    node_name: "{{ kubeadm_node_name }}"
    requested: "{{ __kubeadm_requested }}"
    cri_socket: "{{ kubeadm_cri_socket }}"
  register: __kubeadm_server
