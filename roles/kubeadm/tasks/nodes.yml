---
- name: Get the nodes
  ansible.builtin.command:
    argv: "{{ __kubeadm_kubectl + ['get', 'nodes', '--output=json'] }}"
  delegate_to: "{{ kubeadm_control_plane_host }}"
  run_once: true
  check_mode: false
  changed_when: false
  register: kubeadm_node_list
  until: >-
    ansible_check_mode
    or kubeadm_expected_nodes | difference((kubeadm_node_list.stdout | default('{}', true) | from_json).get('items', [])
    | selectattr('spec.podCIDR', 'defined') | map(attribute='metadata.name')) | length == 0
  retries: 30
  delay: 1
  tags: [kubeadm, kubeadm_network]

- name: Configure CoreDNS, kube-proxy and kubeadm-config
  quorum.kube.kubeadm_objects:
    # Nodes that are excluded or down still run the service, and need their access.
    policy_nodes: >-
      {{ __kubeadm_names if __kubeadm_names and kubeadm_network_policy | bool
         else [] if __kubeadm_names and __kubeadm_names is subset(kubeadm_expected_nodes) else omit }}
  vars:
    __kubeadm_names: "{{ kubeadm_inventory_nodes | map(attribute='node_name') }}"
  delegate_to: "{{ kubeadm_control_plane_host }}"
  run_once: true
  tags: [kubeadm, kubeadm_network]
