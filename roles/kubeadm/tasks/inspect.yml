---
- name: Get the cluster state of the host
  quorum.kube.internal.kubeadm_info:
    hostname: "{{ kubeadm_hostname }}"
    control_plane: "{{ kubeadm_control_plane }}"
    node:
      address: "{{ kubeadm_address }}"
      declared: "{{ kubeadm_second_address }}"
      pod_subnet: "{{ kubeadm_pod_subnet }}"
      service_subnet: "{{ kubeadm_service_subnet }}"
    api_port: "{{ kubeadm_api_port }}"
    endpoint: "{{ kubeadm_endpoint }}"
    endpoint_port: "{{ kubeadm_endpoint_port }}"
    bin_dir: "{{ __kubeadm_bin_dir }}"
    version: "{{ kubeadm_version }}"
    kubelet_configuration: "{{ __kubeadm_kubelet_configuration }}"
    unmanaged: "{{ kubeadm_unmanaged }}"
    wait: "{{ __kubeadm_wait_seconds | default(0) }}"
  register: kubeadm_state
