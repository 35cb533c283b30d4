---
# What the playbooks of etcd tell its role, beside the role's own variables in the inventory.
etcd_members: "{{ __topology | quorum.kube.etcd_members }}"
etcd_cluster_name: "{{ __topology.cluster_name }}"
etcd_allow_even_members: "{{ kube_etcd_allow_even_members | default(false) | bool or 'even-members' in kube_preflight_ignore | default([]) }}"
etcd_source: "{{ kube_source | default('urls') }}"
etcd_source_dir: "{{ kube_source_dir | default('') }}"
etcd_source_remote: "{{ kube_source_remote | default(false) }}"
