---
# The variables of all plays of an upgrade.
__node_name: "{{ __topology.by_name[inventory_hostname].node_name }}"
__is_node: >-
  {{ __topology.bootstrap == 'kubeadm' and inventory_hostname in __topology.control_plane + __topology.nodes }}
# An upgrade starts only if all control plane nodes are healthy, so any of them will do.
__api_host: "{{ __topology.control_plane | last }}"
__upgrade_options:
  version: "{{ __hop.version | default(__topology.version) }}"
  etcd_tag: "{{ __hop.etcd_tag | default('') }}"
  source: "{{ __topology.source }}"
  node_name: "{{ __node_name }}"
  control_plane: "{{ __topology.api_servers | items2dict('name', 'address') }}"
  ignore_preflight_errors: "{{ kubeadm_ignore_preflight_errors | default([]) }}"
