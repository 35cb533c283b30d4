---
# The variables that the playbooks set for the role node_labels.
node_labels_nodes: "{{ hostvars | quorum.kube.declared_nodes(groups, ansible_play_hosts_all) }}"
node_labels_kubeconfig: "{{ __topology.kubeconfig }}"
node_labels_disruptions: "{{ 'warn' if __topology.drain_force is true else 'fail' }}"
# DaemonSets start pods on a node before it has its taints.
node_labels_new_nodes: >-
  {{ ansible_play_hosts_all | map('extract', hostvars) | selectattr('kubeadm_result.changed', 'defined')
     | selectattr('kubeadm_result.changed') | map(attribute='inventory_hostname')
     | map('extract', __topology.by_name, 'node_name') }}
