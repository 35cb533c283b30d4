---
# A system update must not upgrade the cluster.
- name: Configure a hold on the packages
  quorum.kube.internal.package_hold:
    packages: "{{ __kubeadm_binaries }}"
  when: kubeadm_source == 'packages' and __kubeadm_manages_kubelet

# The configuration that a node gets from its cluster lacks the settings of the inventory.
- name: Configure the kubelet of a new node
  quorum.kube.internal.config_files:
    files: "{{ ([] if kubeadm_source == 'packages' else __kubeadm_unit_files) + __kubeadm_kubelet_files }}"
  when: kubeadm_state.state != 'joined'

# The plugin portmap needs it with an add-on's network, too.
# Uninstall leaves this package, because other software can depend on it by then.
- name: Install nftables for the pod network
  quorum.kube.internal.packages:
    names: [nftables]
  when: (kubeadm_network != 'none' or kubeadm_network_addons | length > 0) and not kubeadm_state.nftables

- name: Stop swap, now and at boot
  quorum.kube.internal.swap:
    state: disabled
  when: __kubeadm_manages_kubelet and not __kubeadm_allows_swap and 'disabled' in kubeadm_state.swap_changes

# This precedes the joins, because a new control plane node gets its etcd endpoints from kubeadm-config.
- name: Update the etcd endpoints of the API servers
  ansible.builtin.include_tasks:
    file: etcd_endpoints.yml
    apply:
      tags: [kubeadm, kubeadm_configure]
  when:
    - __kubeadm_etcd_servers | length > 0 and kubeadm_hostname in __kubeadm_ready_servers
    - kubeadm_state.used_etcd_servers | symmetric_difference(__kubeadm_etcd_servers) | length > 0
