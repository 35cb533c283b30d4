---
# The variables that the playbooks set for the role kubeadm.
__control_plane: "{{ __topology.control_plane | map('extract', __topology.by_name) }}"
__kubeadm_unready_workers: "{{ __before.unready_workers | default([]) | map('extract', __topology.by_name, 'node_name') }}"

kubeadm_hostname: "{{ inventory_hostname }}"
kubeadm_node_name: "{{ __topology.by_name[inventory_hostname].node_name }}"
kubeadm_address: "{{ __topology.by_name[inventory_hostname].address }}"
kubeadm_second_address: "{{ __topology.by_name[inventory_hostname].addresses[1] | default('') }}"
kubeadm_control_plane: "{{ __topology.api_servers }}"
kubeadm_schedulable: >-
  {{ ('kube_node' in __topology.by_name[inventory_hostname].groups or __topology.kubelets | length == 1)
     and kube_control_plane_schedulable | default(true) | bool }}
kubeadm_endpoint: "{{ __topology.name }}"
kubeadm_endpoint_port: "{{ __topology.port }}"
kubeadm_api_port: "{{ __topology.api_port }}"
kubeadm_endpoint_required: >-
  {{ __topology.mode == 'keepalived' or (__topology.mode == 'external' and __topology.external_lb_method in ['local_proxy', 'local_address']) }}
kubeadm_node_sans: >-
  {{ [__topology.address] + __control_plane | map(attribute='name') + __control_plane | map(attribute='fqdn')
     + __control_plane | map(attribute='addresses') | flatten }}
kubeadm_swap: "{{ kube_swap | default('') }}"
kubeadm_kubelet_extra_flags: "{{ kube_kubelet_extra_flags | default({}) }}"
kubeadm_unmanaged: "{{ __topology.by_name[inventory_hostname].unmanaged }}"
kubeadm_security: "{{ __topology.security }}"
kubeadm_source_dir: "{{ [__topology.source_dir, kube_source_platform | default('')] | select | join('/') }}"
kubeadm_etcd_endpoints: "{{ __topology.etcd_endpoints }}"

# Only the host that can run init needs the states, and reading those of all hosts is slow.
__peers: "{{ __topology.control_plane + __topology.nodes if inventory_hostname == __control_plane.0.name else [] }}"
kubeadm_host_states: >-
  {{ dict(__peers | zip(__peers | map('extract', hostvars) | map(attribute='kubeadm_state.state', default=''))) }}
# A ready API server does not prove that SSH works, so hosts that are still in the run come first.
__ready: "{{ kubeadm_state.api_servers | map(attribute='name') | select('in', __topology.control_plane) }}"
kubeadm_control_plane_host: >-
  {{ (__ready | select('in', ansible_play_hosts) + __ready) | reject('in', query('quorum.kube.internal.limit', 'negated'))
     | first | default('') }}
kubeadm_rollout_hosts: "{{ ansible_play_batch }}"
kubeadm_expected_nodes: "{{ ansible_play_hosts | map('extract', __topology.by_name, 'node_name') }}"
kubeadm_inventory_nodes: "{{ __topology.kubelets }}"
kubeadm_kubeconfig: "{{ __topology.kubeconfig }}"
kubeadm_api_url: "{{ __topology.url }}"
kubeadm_network_addons: "{{ kube_addons | default([]) | quorum.kube.internal.network_addons }}"
kubeadm_network_is_default: "{{ __topology.network_is_default }}"

# Only single tasks set these.
kubeadm_before_uncordon: ""
kubeadm_nodes: []
kubeadm_staged_versions: []

# `make defaults` generates the rest from plugins/plugin_utils/_cluster/inventory/variables/definitions.py.
kubeadm_authentication_config: "{{ __topology.authentication_config }}"
kubeadm_cert_sans: "{{ __topology.cert_sans }}"
kubeadm_certificate_renew_before_days: "{{ __topology.certificate_renew_before_days }}"
kubeadm_certificate_timer: "{{ __topology.certificate_timer }}"
kubeadm_cluster_name: "{{ __topology.cluster_name }}"
kubeadm_drain_force: "{{ __topology.drain_force }}"
kubeadm_drain_timeout_seconds: "{{ __topology.drain_timeout_seconds }}"
kubeadm_expose_metrics: "{{ __topology.expose_metrics }}"
kubeadm_metrics_server: "{{ __topology.metrics_server }}"
kubeadm_network: "{{ __topology.network }}"
kubeadm_network_policy: "{{ __topology.network_policy }}"
kubeadm_pod_subnet: "{{ __topology.pod_subnet }}"
kubeadm_scheduler_config: "{{ __topology.scheduler_config }}"
kubeadm_service_subnet: "{{ __topology.service_subnet }}"
kubeadm_source: "{{ __topology.source }}"
kubeadm_source_remote: "{{ __topology.source_remote }}"
kubeadm_verify_ignore: "{{ __topology.verify_ignore }}"
kubeadm_version: "{{ __topology.version }}"
kubeadm_vxlan_port: "{{ __topology.vxlan_port }}"
