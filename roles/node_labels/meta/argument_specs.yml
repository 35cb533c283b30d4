---
argument_specs:
  main:
    short_description: Manage the labels, annotations and taints of nodes
    description:
      - Updates all nodes in one task on the Ansible controller, without connecting to the hosts.
      - Removes what it set earlier and is no longer declared. Unmanaged keys stay.
      - The other entry points also read these options.
    options:
      node_labels_nodes:
        description: Nodes with their labels, annotations and taints, like C(nodes) of M(quorum.kube.node_labels).
          A change applies in place.
        type: list
        elements: dict
        default: []
      node_labels_kubeconfig:
        description: Path of an administrator's kubeconfig on the controller. If empty, the default kubeconfig.
          A change affects only what a playbook does.
        type: str
        default: ""
      node_labels_owner:
        description: Name of the ownership record on the nodes. Owners never change each other's keys.
          A change applies in place; the keys of the previous owner stay.
        type: str
        default: inventory
      node_labels_conflicts:
        description: What to do with a declared key that exists but is unmanaged.
          A change affects only what a playbook does.
        type: str
        choices: [fail_if_different, keep, take, fail]
        default: fail_if_different
      node_labels_disruptions:
        description: What to do with a change that would evict running pods, or leave them no node to start on again.
          A change affects only what a playbook does.
        type: str
        choices: [ignore, warn, fail]
        default: ignore
      node_labels_new_nodes:
        description: Names of nodes that have just joined, whose pods do not prevent a change.
          A change affects only what a playbook does.
        type: list
        elements: str
        default: []
      node_labels_unjoined:
        description: Whether a node that has not joined the cluster fails the run, or is skipped with a warning.
          A change affects only what a playbook does.
        type: str
        choices: [fail, skip]
        default: skip
      node_labels_wait_seconds:
        description: Maximum time to wait for all nodes to join. A change affects only what a playbook does.
        type: int
        default: 0
      node_labels_workers:
        description: Number of nodes to patch in parallel. A change affects only what a playbook does.
        type: int
        default: 8
  uninstall:
    short_description: Remove the managed labels, annotations and taints
    description:
      - Removes the owner's keys and its record, and restores the taints that it removed.
      - Applies to all nodes if C(node_labels_nodes) is empty.
