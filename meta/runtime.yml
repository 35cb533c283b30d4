---
requires_ansible: ">=2.19.0"
plugin_routing:
  action:
    host_probe:
      redirect: quorum.kube.host_info
  modules:
    endpoint_gap:
      redirect: quorum.kube.endpoint_downtime
    health_info:
      action_plugin: quorum.kube.host_info
    host_probe:
      redirect: quorum.kube.host_info
    node_certificates:
      action_plugin: quorum.kube.host_info
action_groups:
  kube:
    - affinity_info
    - api_security
    - api_server_update
    - backup_file
    - bundle_download
    - bundle_source
    - certificate_plan
    - certificate_timer
    - cluster_backup_info
    - cluster_restore
    - config_files
    - container_images
    - container_runtime_info
    - container_runtime_test
    - control_plane_pods
    - endpoint_downtime
    - endpoint_probe
    - etcd_backup_info
    - etcd_certificates
    - etcd_cluster_info
    - etcd_defrag
    - etcd_host_info
    - etcd_key_files
    - etcd_member
    - etcd_restore_info
    - etcd_service
    - etcd_upgrade_info
    - etcd_wal_info
    - eviction_info
    - eviction_table
    - external_lb_host_info
    - git_ignore
    - haproxy_host_info
    - haproxy_info
    - health_info
    - host_info
    - hosts_file
    - keepalived_host_info
    - kernel_settings
    - kubeadm
    - kubeadm_endpoint
    - kubeadm_info
    - kubeadm_join_credentials
    - kubeadm_objects
    - kubeadm_upgrade
    - kubelet_certificates
    - kubelet_update
    - load_balancer_info
    - manifest
    - membership_info
    - metrics_server
    - network_policy_service
    - node_certificates
    - node_drain
    - node_eviction_info
    - node_labels
    - node_services
    - nodes_plan
    - os_updates
    - package_hold
    - package_record
    - pod_qos_info
    - preflight
    - registry_mirrors
    - release_binaries
    - remove_files
    - schedule_info
    - service_config
    - snapshot
    - ssh_trust_key
    - ssh_trust_logins_info
    - ssh_trust_peers
    - ssh_trust_revoked_keys
    - status
    - upgrade_info
    - upgrade_plan
    - vrrp_info
  ssh_trust:
    - ssh_trust_key
    - ssh_trust_logins_info
    - ssh_trust_peers
    - ssh_trust_revoked_keys
