---
# The variables that the playbooks set for the role etcd.
etcd_member_name: "{{ inventory_hostname }}"
etcd_members: "{{ __topology.etcd_members }}"
etcd_allow_even_members: "{{ __topology.etcd_allow_even_members }}"
etcd_rebuild: "{{ __topology.etcd_rebuild }}"
etcd_restore_confirm: "{{ __topology.confirm }}"
etcd_stacked: "{{ __topology.etcd_mode == 'stacked' }}"
etcd_cert_renew_before_days: >-
  {{ 36500 if __topology.certificate_renew_all else hostvars[inventory_hostname].etcd_cert_renew_before_days
     | default(__topology.certificate_renew_before_days) }}
etcd_source_dir: "{{ [__topology.source_dir, kube_source_platform | default('')] | select | join('/') }}"
# Only single tasks set these.
etcd_remove: []

# `make defaults` generates the rest from plugins/plugin_utils/_cluster/inventory/variables/definitions.py.
etcd_cluster_name: "{{ __topology.cluster_name }}"
etcd_source: "{{ __topology.source }}"
etcd_source_remote: "{{ __topology.source_remote }}"
