---
- name: Configure the pod bridge, routes and masquerading
  quorum.kube.internal.pod_network:
    network: "{{ kubeadm_network }}"
    vxlan_port: "{{ kubeadm_vxlan_port }}"
    node_name: "{{ kubeadm_node_name }}"
    nodes: "{{ kubeadm_nodes }}"
    pod_subnet: "{{ kubeadm_pod_subnet }}"
    service_subnet: "{{ kubeadm_service_subnet }}"
  tags: [kubeadm, kubeadm_network]
