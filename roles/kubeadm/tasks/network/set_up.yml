---
# A search in the list would cost each host more than its module call.
- name: Get the pod subnet of each node
  ansible.builtin.set_fact:
    __kubeadm_pod_cidrs: "{{ kubeadm_nodes | items2dict('name', 'pod_cidr') }}"
  run_once: true
  tags: [kubeadm, kubeadm_network]

# This precedes the pod network, so that no pod starts without its rules.
- name: Set up the enforcement of NetworkPolicy
  quorum.kube.internal.network_policy_service:
    enabled: "{{ kubeadm_network != 'none' and kubeadm_network_policy | bool }}"
    node_name: "{{ kubeadm_node_name }}"
    subnet: "{{ __kubeadm_pod_cidrs[kubeadm_node_name] | default('') }}"
  when: &has_joined not ansible_check_mode or kubeadm_node_name in __kubeadm_pod_cidrs
  tags: [kubeadm, kubeadm_network]

- name: Set up the built-in pod network
  ansible.builtin.import_tasks: network/routes.yml
  when: [kubeadm_network != 'none', *has_joined]

- name: Install the add-ons of the pod network
  quorum.kube.internal.addons:
    addons: "{{ kubeadm_network_addons }}"
    kubeconfig: "{{ kubeadm_kubeconfig }}"
    kubernetes_version: "{{ kubeadm_version }}"
    pod_subnet: "{{ kubeadm_pod_subnet }}"
    bundle_dir: "{{ kubeadm_source_dir if kubeadm_source == 'local' else '' }}"
    timeout: "{{ (600 * kube_timeout_factor | default(1) | float) | int }}"
  run_once: true
  when: kubeadm_network_addons | length > 0 and kubeadm_kubeconfig is exists
  tags: [kubeadm, kubeadm_network]

- name: Wait for the new nodes and their DNS
  quorum.kube.internal.nodes_info:
    nodes: "{{ kubeadm_inventory_nodes }}"
    pod_subnet: "{{ kubeadm_pod_subnet }}"
    expected: "{{ __kubeadm_unready_nodes }}"
    until: ready
    # The images of another network are pulled only now.
    timeout: "{{ 600 if kubeadm_network_addons else 120 }}"
  vars:
    __kubeadm_unready_nodes: >-
      {{ kubeadm_nodes | selectattr('not_ready_reason') | map(attribute='name') | intersect(kubeadm_expected_nodes)
         | difference(__kubeadm_unready_workers | default([])) }}
  delegate_to: "{{ kubeadm_control_plane_host }}"
  run_once: true
  when: (kubeadm_network != 'none' or kubeadm_network_addons | length > 0) and __kubeadm_unready_nodes | length > 0
  tags: [kubeadm, kubeadm_network]
