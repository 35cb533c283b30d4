---
minor_changes:
  - remove_node - add a playbook that removes running or dead hosts from the cluster and from all other hosts.
  - maintenance - add a playbook that updates packages and containerd, and reboots, one drained node at a time.
  - kubeadm - update ``--etcd-servers`` and ``kubeadm-config`` when the etcd hosts change, one API server at a time.
bugfixes:
  - kubeadm - replace the dead member of a stacked etcd when a reinstalled control plane node joins.
  - kubeadm - keep the routes to the other nodes while a node is added or removed.
  - keepalived - update the existing load balancers before a new one starts, so that it does not claim the VIP.
  - etcd_remove - accept an inventory with an even number of members.
