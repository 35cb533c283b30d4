---
# The variables that the playbooks set for the role node_labels.
node_labels_nodes: "{{ hostvars | quorum.kube.declared_nodes(groups, ansible_play_hosts_all) }}"
node_labels_kubeconfig: "{{ __topology.kubeconfig }}"
