---
- name: Sign the serving certificates of the kubelets
  quorum.kube.kubelet_certificates:
    nodes: "{{ kubeadm_inventory_nodes }}"
    expected_nodes: "{{ kubeadm_expected_nodes }}"
  delegate_to: "{{ kubeadm_control_plane_host }}"
  run_once: true
