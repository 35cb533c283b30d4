---
security_fixes:
  - playbooks - discard the facts that hosts return. With them, a worker could get the cluster CA key and write files on the controller.
  - kubeadm - join worker nodes with a certificate for their own name instead of a bootstrap token.
  - kubeadm - delegate only to control plane nodes of the inventory, and save only the certificates and the key of a kubeconfig.
  - kubeadm, offline_bundle - copy only known files from the controller.
  - ssh_trust - take the owner of a key from the inventory.
  - ssh_trust - a host that may not log in can no longer keep a key from being revoked, or break the SSH client of others with its port.
  - playbooks - stop if a fact from another play replaces ``inventory_hostname`` or ``omit``, and check the facts again in each playbook.
  - upgrade - accept the cluster's configuration and intermediate versions only from the control plane.
  - certificates - sign a kubelet's certificate only for a host that is a node.
  - remove_node - do not remove the addresses that a worker reports from the API servers' certificates.
  - etcd - a member no longer chooses the name of a snapshot on the controller.
bugfixes:
  - kubeadm - register a node again whose Node object was deleted.
