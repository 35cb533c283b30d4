---
- name: Write the kubelet systemd unit
  quorum.kube.internal.config_files:
    files: "{{ __kubeadm_unit_files }}"
  when: kubeadm_source != 'packages' and kubeadm_state.state != 'joined'

# A system update must not upgrade the cluster.
- name: Configure a hold on the packages
  quorum.kube.internal.package_hold:
    packages: "{{ __kubeadm_binaries }}"
  when: kubeadm_source == 'packages'

# The configuration that a node gets from its cluster can forbid swap.
- name: Configure the kubelet of a new node to accept swap
  quorum.kube.internal.config_files:
    files: "{{ __kubeadm_kubelet_files }}"
  when: __kubeadm_allows_swap and kubeadm_state.state != 'joined'

- name: Enable the kubelet
  ansible.builtin.systemd_service:
    name: kubelet
    enabled: true
    daemon_reload: true
  when: kubeadm_state.next_step in ['init', 'join', 'wait'] and not ansible_check_mode

# Uninstall leaves this package, because other software can depend on it by then.
- name: Install nftables for the pod network
  quorum.kube.internal.packages:
    names: [nftables]
  when: kubeadm_network != 'none' and not kubeadm_state.nftables

- name: Stop swap, now and at boot
  quorum.kube.internal.swap:
    state: disabled
  when: not __kubeadm_allows_swap and 'disabled' in kubeadm_state.swap_changes

# This precedes the joins, because a new control plane node gets its etcd endpoints from kubeadm-config.
- name: Update the etcd endpoints of one API server at a time
  quorum.kube.internal.api_server_update:
    api_servers: "{{ kubeadm_control_plane | rejectattr('name', 'in', __kubeadm_new_hosts) }}"
    etcd_endpoints: "{{ __kubeadm_etcd_servers }}"
  vars:
    __kubeadm_new_hosts: >-
      {{ kubeadm_rollout_hosts | map('extract', hostvars) | rejectattr('kubeadm_state.state', 'eq', 'joined')
         | map(attribute='inventory_hostname') }}
    __kubeadm_ready_servers: "{{ kubeadm_state.api_servers | map(attribute='name') }}"
    __kubeadm_etcd_servers: >-
      {{ kubeadm_cluster_configuration.etcd.external.endpoints | default(kubeadm_etcd_endpoints) }}
  loop: "{{ kubeadm_rollout_hosts | select('in', __kubeadm_ready_servers) if __kubeadm_etcd_servers else [] }}"
  loop_control:
    break_when: __kubeadm_update is failed or __kubeadm_update is unreachable
  when: hostvars[item].kubeadm_state.used_etcd_servers | symmetric_difference(__kubeadm_etcd_servers) | length > 0
  delegate_to: "{{ item }}"
  run_once: true
  register: __kubeadm_update
