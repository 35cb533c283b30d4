---
# The variables that the playbooks set for the role haproxy.
haproxy_hostname: "{{ inventory_hostname }}"
haproxy_backends: "{{ __topology.api_servers }}"
haproxy_backend_ca_hosts: >-
  {{ [] if inventory_hostname in __topology.control_plane + __topology.nodes
     else __topology.control_plane | reject('in', query('quorum.kube.internal.limit', 'negated')) }}
haproxy_load_balancers: "{{ __topology.load_balancer_hosts }}"
haproxy_bind_addresses: ["{{ __topology.bind_address }}"]
haproxy_bind_nonlocal: "{{ __topology.address_only }}"
haproxy_bind_port: "{{ __topology.port }}"
haproxy_replace_unmanaged: "{{ 'haproxy' in __topology.replace_unmanaged }}"
# A new endpoint has its own checks, and a node that has just joined only adds the cluster CA.
haproxy_verify_ignore: >-
  {{ ['endpoint'] if __preflight.endpoint_change | default(none) or kubeadm_result | default({}) is changed else __topology.verify_ignore }}
# Only single tasks set these.
haproxy_additional_binds: []
