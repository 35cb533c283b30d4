---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# What each node shall have, as the option nodes of quorum.kube.node_labels takes it.
node_labels_nodes: []

# The kubeconfig of an administrator, a file on the controller. Empty stands for what kubectl would use there.
node_labels_kubeconfig: ""

# Whose record is kept on the nodes.
node_labels_owner: inventory

# What becomes of declared keys that someone else has set. Choices: keep, take, fail.
node_labels_conflicts: keep

# Whether a node that has not joined the cluster is passed over with a warning, or stops the run. Choices: fail, skip.
node_labels_unjoined: skip

# Seconds to wait at most until all nodes have joined.
node_labels_wait_seconds: 0

# How many nodes are patched at the same time.
node_labels_workers: 8
