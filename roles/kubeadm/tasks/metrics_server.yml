---
- name: Set up metrics-server
  quorum.kube.metrics_server:
    enabled: "{{ kubeadm_metrics_server }}"
    cluster_configuration: "{{ kubeadm_cluster_configuration }}"
  delegate_to: "{{ kubeadm_control_plane_host }}"
  run_once: true
