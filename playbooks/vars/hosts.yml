---
# The variables that the playbooks set for the role hosts.
hosts_entries: "{{ __topology.hosts_entries }}"
hosts_domain: "{{ __topology.domain }}"
hosts_excluded_hosts: "{{ groups | quorum.kube.cluster_hosts | reject('in', ansible_play_hosts_all) }}"
