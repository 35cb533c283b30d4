---
# First, because the pod network would follow a pod subnet that the cluster does not have.
- name: Check the settings of the control plane and kube-proxy
  ansible.builtin.import_tasks: settings/inspect.yml
  tags: kubeadm_configure

- name: Get the nodes and run CoreDNS on each
  ansible.builtin.import_tasks: nodes.yml

# Before the pod network, whose logs you need if it fails.
- name: Record the addresses of the nodes, and sign pending certificate requests
  quorum.kube.internal.kubelet_certificates:
    nodes: "{{ kubeadm_inventory_nodes }}"
    expected_nodes: "{{ kubeadm_expected_nodes }}"
  delegate_to: "{{ kubeadm_control_plane_host }}"
  run_once: true
  tags: [kubeadm_join, kubeadm_run]

- name: Save the admin kubeconfig on the controller
  ansible.builtin.import_tasks: kubeconfig.yml
  notify: []  # A file on the controller is no change of the cluster, so the handlers of the caller do not apply.

- name: Set up the pod network
  ansible.builtin.import_tasks: network/set_up.yml
  vars:
    kubeadm_nodes: "{{ kubeadm_node_list.nodes | default([]) }}"

- name: Set up metrics-server
  quorum.kube.internal.metrics_server:
    enabled: "{{ kubeadm_metrics_server }}"
    version: "{{ kubeadm_version }}"
    source: "{{ kubeadm_source }}"
    cluster_configuration: "{{ kubeadm_cluster_configuration }}"
  delegate_to: "{{ kubeadm_control_plane_host }}"
  run_once: true
  when: kubeadm_metrics_server | bool or __kubeadm_objects.has_metrics_server | default(true)
  tags: kubeadm_network

- name: Update the settings of the control plane and kube-proxy
  ansible.builtin.import_tasks: settings/plan.yml
  tags: kubeadm_configure
