---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Nodes with their labels, annotations and taints, like nodes of quorum.kube.node_labels. A change applies in place.
node_labels_nodes: []

# Path of an administrator's kubeconfig on the controller. If empty, the default kubeconfig. A change affects only what
# a playbook does.
node_labels_kubeconfig: ""

# Name of the ownership record on the nodes. Owners never change each other's keys. A change applies in place; the keys
# of the previous owner stay.
node_labels_owner: inventory

# What to do with a declared key that exists but is unmanaged. A change affects only what a playbook does. Choices:
# fail_if_different, keep, take, fail.
node_labels_conflicts: fail_if_different

# What to do with a change that would evict running pods, or leave them no node to start on again. A change affects only
# what a playbook does. Choices: ignore, warn, fail.
node_labels_disruptions: ignore

# Names of nodes that have just joined, whose pods do not prevent a change. A change affects only what a playbook does.
node_labels_new_nodes: []

# Whether a node that has not joined the cluster fails the run, or is skipped with a warning. A change affects only what
# a playbook does.
node_labels_unjoined: skip

# Maximum time to wait for all nodes to join. A change affects only what a playbook does.
node_labels_wait_seconds: 0

# Number of nodes to patch in parallel. A change affects only what a playbook does.
node_labels_workers: 8
