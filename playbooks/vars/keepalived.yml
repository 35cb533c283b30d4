---
# The variables that the playbooks set for the role keepalived.
keepalived_hostname: "{{ inventory_hostname }}"
keepalived_hosts: "{{ __topology.load_balancer_hosts }}"
keepalived_virtual_address: "{{ __topology.address }}"
keepalived_vrid: "{{ __topology.vrid }}"
keepalived_replace_unmanaged: "{{ 'keepalived' in __topology.replace_unmanaged }}"
# A new endpoint has its own checks.
keepalived_verify_ignore: "{{ ['endpoint'] if __preflight.endpoint_change | default(none) else __topology.verify_ignore }}"
# Only single tasks set these.
keepalived_previous_addresses: []

# `make defaults` generates the rest from plugins/plugin_utils/_cluster/inventory/variables/definitions.py.
keepalived_cluster_name: "{{ __topology.cluster_name }}"
