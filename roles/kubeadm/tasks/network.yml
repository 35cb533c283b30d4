---
# This precedes the pod network, so that no pod starts without its rules.
- name: Set up the enforcement of NetworkPolicy
  quorum.kube.network_policy_service:
    enabled: "{{ kubeadm_network == 'routed' and kubeadm_network_policy | bool }}"
    node_name: "{{ kubeadm_node_name }}"
    subnet: >-
      {{ __kubeadm_node_items | selectattr('metadata.name', 'equalto', kubeadm_node_name)
         | map(attribute='spec.podCIDR', default='') | join }}
  when: &has_joined >-
    not ansible_check_mode or kubeadm_node_name in __kubeadm_node_items | map(attribute='metadata.name')
  tags: [kubeadm, kubeadm_network]

- name: Set up the routed pod network
  ansible.builtin.import_tasks: routes.yml
  when: [kubeadm_network == 'routed', *has_joined]

- name: Update the excluded hosts
  ansible.builtin.include_tasks:
    file: excluded_hosts.yml
    apply:
      tags: [kubeadm, kubeadm_network]
  run_once: true
  when: kubeadm_network == 'routed' and __kubeadm_excluded_nodes | length > 0
  tags: [kubeadm, kubeadm_network]

- name: Install the pod network from manifests
  ansible.builtin.include_tasks:
    file: manifests.yml
    apply:
      tags: [kubeadm, kubeadm_network]
  run_once: true
  when: kubeadm_network_manifests | length > 0 and kubeadm_kubeconfig is exists
  tags: [kubeadm, kubeadm_network]

- name: Wait for the nodes to become ready
  ansible.builtin.command:
    argv: >-
      {{ __kubeadm_kubectl + ['wait', '--for=condition=Ready', '--timeout=120s']
         + kubeadm_expected_nodes | map('regex_replace', '^', 'node/') }}
  delegate_to: "{{ kubeadm_control_plane_host }}"
  run_once: true
  changed_when: false
  when: (kubeadm_network == 'routed' or kubeadm_network_manifests | length > 0) and __kubeadm_readiness != ['True']
  tags: [kubeadm, kubeadm_network]
