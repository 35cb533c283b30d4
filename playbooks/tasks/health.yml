---
# Registers what the action status reads. After roles have run, it reuses their results.
- name: Get the health of the host
  quorum.kube.internal.health_info:
    address: "{{ __topology.address }}"
    name: "{{ __topology.name }}"
    port: "{{ __topology.port }}"
    api_servers: "{{ __topology.api_servers }}"
    # From a control plane node, the connection could be a hairpin.
    test_external_lb: "{{ __topology.mode == 'external' and inventory_hostname not in __topology.control_plane }}"
    service_subnet: "{{ __topology.service_subnet if __topology.bootstrap == 'kubeadm' else '' }}"
    etcd_members: >-
      {{ [] if __topology.etcd_mode == 'none' else __topology.etcd_members | map(attribute='address') }}
    directories: "{{ [etcd_data_dir, etcd_wal_dir, etcd_backup_dir] | select('defined') | select }}"
    data_dir: "{{ __topology.by_name[inventory_hostname].data_dir }}"
    imports_images: "{{ container_runtime_image_archives | default([]) | length > 0 }}"
    firewall_openings: "{{ __topology.firewall_openings }}"
    host_address: "{{ __topology.by_name[inventory_hostname].address }}"
    unmanaged: "{{ __topology.by_name[inventory_hostname].unmanaged }}"
  register: __status_host
  ignore_unreachable: true
  failed_when: false

- name: Get the nodes and pods from a control plane node that --limit excludes
  quorum.kube.internal.health_info:
    address: "{{ __topology.address }}"
    name: "{{ __topology.name }}"
    port: "{{ __topology.port }}"
    api_servers: "{{ __topology.api_servers }}"
    unmanaged: "{{ __topology.unmanaged }}"
  loop: "{{ __topology.control_plane | reject('in', query('quorum.kube.internal.limit', 'negated')) }}"
  loop_control:
    break_when: __status_excluded.health.cluster.nodes | default([]) | length > 0
  delegate_to: "{{ item }}"
  # With run_once, an unreachable delegate removes all hosts from the run, despite ignore_unreachable.
  when: inventory_hostname == ansible_play_batch[0] and __topology.control_plane | intersect(ansible_play_hosts_all) | length == 0
  register: __status_excluded
  ignore_unreachable: true
  failed_when: false

- name: Get the backends of haproxy
  quorum.kube.internal.haproxy_info:
    backends: [kube_api]
  register: __status_haproxy
  when:
    # A backend that was down when the role ran may have joined since.
    - haproxy_state.servers is not defined or haproxy_state.servers | rejectattr('up') | length > 0
    - __reachable
    - __topology.mode == 'external' or (__topology.mode == 'keepalived' and inventory_hostname in __topology.load_balancers)
  failed_when: false

- name: Test the SSH logins
  quorum.kube.internal.ssh_trust_logins_info:
    cluster: "{{ __topology.cluster_name }}"
    hostname: "{{ inventory_hostname }}"
    hosts: "{{ ssh_trust_hosts }}"
    mesh: "{{ ssh_trust_mesh | default(omit) }}"
    pairs: "{{ ssh_trust_pairs | default(omit) }}"
    user: "{{ ssh_trust_user | default(omit) }}"
    login_user: "{{ ansible_user | default(omit) }}"
    skip: "{{ query('quorum.kube.internal.limit', 'negated') }}"
  register: __status_logins
  when: __reachable and ssh_trust_logins is not defined and 'ssh_trust' not in __topology.unmanaged
  failed_when: false

- name: Check etcd
  when:
    - __reachable and __topology.etcd_mode != 'none'
    - inventory_hostname in __topology.etcd_members | map(attribute='name')
  vars:
    __stacked: "{{ __topology.etcd_mode == 'stacked' }}"
  block:
    - name: Get the etcd members
      quorum.kube.internal.etcd_cluster_info:
        members: "{{ __topology.etcd_members }}"
        ca_cert: "{{ '/etc/kubernetes/pki/etcd/ca.crt' if __stacked else omit }}"
        client_cert: "{{ '/etc/kubernetes/pki/etcd/healthcheck-client.crt' if __stacked else omit }}"
        client_key: "{{ '/etc/kubernetes/pki/etcd/healthcheck-client.key' if __stacked else omit }}"
      register: __status_etcd
      when: not __knows_etcd | default(false)
      failed_when: false

    - name: Get the state of the etcd backups
      quorum.kube.internal.etcd_backup_info:
      register: __status_backup
      when: etcd_backup_state.due | default(true)
      failed_when: false
