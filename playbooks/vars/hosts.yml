---
# The variables that the playbooks set for the role hosts.
hosts_entries: "{{ __topology.hosts_entries }}"
hosts_excluded_hosts: "{{ groups | quorum.kube.cluster_hosts | difference(ansible_play_hosts_all) | sort }}"

# `make defaults` generates the rest from plugins/plugin_utils/inventory/variables/definitions.py.
hosts_domain: "{{ __topology.domain }}"
