---
- name: Write the kubelet systemd unit
  quorum.kube.config_files:
    files: "{{ __kubeadm_unit_files }}"
  when: kubeadm_source != 'packages' and kubeadm_state.state != 'joined'

# A system update must not upgrade the cluster.
- name: Configure a hold on the packages
  ansible.builtin.dpkg_selections:
    name: "{{ item }}"
    selection: hold
  loop: "{{ __kubeadm_binaries }}"
  when: >-
    kubeadm_source == 'packages' and kubeadm_state.debian
    and not (ansible_check_mode and __kubeadm_missing_binaries | length > 0)

- name: Enable the kubelet
  ansible.builtin.systemd_service:
    name: kubelet
    enabled: true
    daemon_reload: true
  when: kubeadm_state.next_step in ['init', 'join', 'wait'] and not ansible_check_mode

# Uninstall leaves this package, because other software can depend on it by then.
- name: Install nftables for the routed pod network
  ansible.builtin.package:
    name: nftables
    state: present
  when: kubeadm_network == 'routed' and not kubeadm_state.nftables
