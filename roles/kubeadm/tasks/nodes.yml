---
- name: Get the nodes
  quorum.kube.internal.nodes_info:
    nodes: "{{ kubeadm_inventory_nodes }}"
    pod_subnet: "{{ kubeadm_pod_subnet }}"
    service_subnet: "{{ kubeadm_service_subnet }}"
    expected: "{{ kubeadm_expected_nodes }}"
    until: "{{ 'next_hops' if kubeadm_network == 'routed' else 'subnet' }}"
    default_network: "{{ kubeadm_network if kubeadm_network_is_default | bool else omit }}"
    warn: "{{ kubeadm_network != 'none' }}"
  delegate_to: "{{ kubeadm_control_plane_host }}"
  run_once: true
  register: kubeadm_node_list
  tags: [kubeadm, kubeadm_network]

- name: Configure CoreDNS, kube-proxy and kubeadm-config
  quorum.kube.internal.kubeadm_objects:
    cluster_configuration: "{{ kubeadm_cluster_configuration }}"
    kube_proxy_configuration: "{{ {'mode': kubeadm_proxy_mode} | combine(kubeadm_kube_proxy_configuration) }}"
    # Nodes that are excluded or down still run the service, and need their access.
    policy_nodes: >-
      {{ __kubeadm_names if __kubeadm_names and kubeadm_network_policy | bool
         else [] if __kubeadm_names and __kubeadm_names is subset(kubeadm_expected_nodes) else omit }}
    unmanaged: "{{ kubeadm_unmanaged }}"
    tenant_policies: "{{ kubeadm_security.tenant_policies | default(omit) }}"
    find_metrics_server: "{{ not kubeadm_metrics_server | bool }}"
  register: __kubeadm_objects
  vars:
    __kubeadm_names: "{{ kubeadm_inventory_nodes | map(attribute='node_name') }}"
  delegate_to: "{{ kubeadm_control_plane_host }}"
  run_once: true
  tags: [kubeadm, kubeadm_network]
