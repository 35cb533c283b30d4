---
- name: Find what the host has, and who serves
  quorum.kube.kubeadm_info:
    name: "{{ kubeadm_hostname }}"
    control_plane: "{{ kubeadm_control_plane }}"
    api_port: "{{ kubeadm_api_port }}"
    endpoint: "{{ kubeadm_endpoint }}"
    endpoint_port: "{{ kubeadm_endpoint_port }}"
    bin_dir: "{{ __kubeadm_bin_dir }}"
    version: "{{ kubeadm_version }}"
    wait: "{{ __kubeadm_patience | default(0) }}"
  register: kubeadm_state
