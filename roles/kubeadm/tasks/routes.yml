---
- name: Configure the pod bridge, routes and masquerading
  quorum.kube.service_config:
    name: "{{ __kubeadm_routes_service }}"
    config:
      - path: "{{ __kubeadm_routes_file }}"
        content: "{{ __kubeadm_network.routes }}"
      - path: "{{ __kubeadm_rules_file }}"
        content: "{{ __kubeadm_network.rules }}"
        validate: >-
          {{ omit if ansible_check_mode and not kubeadm_state.nftables else '/usr/sbin/nft --check --file %s' }}
      - path: "{{ __kubeadm_unmanaged_file }}"
        content: "{{ lookup('ansible.builtin.template', 'NetworkManager.conf.j2') }}"
      - path: "{{ __kubeadm_routes_unit }}"
        content: "{{ lookup('ansible.builtin.template', 'quorum-kube-routes.service.j2') }}"
      - path: "{{ __kubeadm_bridge_file }}"
        content: "{{ __kubeadm_network.conflist }}"
        mode: "0600"
    files:
      - "{{ __kubeadm_routes_file }}"
      - "{{ __kubeadm_rules_file }}"
      - "{{ __kubeadm_bridge_file }}"
      - "{{ __kubeadm_unmanaged_file }}"
      - "{{ __kubeadm_routes_unit }}"
    apply: reload
  vars:
    __kubeadm_network: >-
      {{ kubeadm_nodes | quorum.kube.routed_network(kubeadm_node_name, kubeadm_pod_subnet, kubeadm_service_subnet) }}
  tags: [kubeadm, kubeadm_network]
