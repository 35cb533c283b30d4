---
- name: Set up the certificate timer
  quorum.kube.internal.certificate_timer:
    enabled: "{{ kubeadm_certificate_timer }}"
    node_name: "{{ kubeadm_node_name }}"
    address: "{{ kubeadm_address }}"
    before_days: "{{ kubeadm_certificate_renew_before_days }}"
    cluster_configuration: "{{ kubeadm_cluster_configuration }}"
