---
# The variables that the playbooks set for the role ssh_trust.
ssh_trust_hosts: "{{ __topology.ssh_trust_hosts }}"

# `make defaults` generates the rest from plugins/plugin_utils/inventory/variables/definitions.py.
ssh_trust_cluster_name: "{{ __topology.cluster_name }}"
