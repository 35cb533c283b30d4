---
# The variables that the playbooks set for the role hosts.
hosts_hostname: "{{ inventory_hostname }}"
hosts_entries: "{{ __topology.hosts_entries }}"

# `make defaults` generates the rest from plugins/plugin_utils/_cluster/inventory/variables/definitions.py.
hosts_domain: "{{ __topology.domain }}"
