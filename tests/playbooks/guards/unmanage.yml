---
one kubelet restarts at a time, and the records go last:
  run: unmanage -ekube_unmanaged=coredns -ekube_confirm=unmanage:example
  control_plane: 1
  workers: 2
  steps:
    - lock
    - lock
    - m1 - unmanage kubelet
    - lock
    - n1 - unmanage kubelet
    - lock
    - n2 - unmanage kubelet
    - lock
    - m1, n1, n2 - ssh_trust_key absent
    - m1 - unmanage cluster
    - m1, n1, n2 - unmanage files
    - unlock
  goes_on_after: []

it needs the name of the cluster:
  run: unmanage -ekube_unmanaged=coredns -ekube_confirm=reset:example
  error: "kube_confirm: reset:example"
  steps: [lock, unlock]

check mode stops after the plan:
  run: unmanage -ekube_unmanaged=coredns --check
  steps: []

it refuses a cluster that the collection has created:
  run: unmanage -ekube_confirm=unmanage:example
  error: docs/guides/existing-cluster.md
  steps: [lock, unlock]

it waits for the rollback of an upgrade:
  run: unmanage -ekube_unmanaged=coredns -ekube_confirm=unmanage:example
  answers: {master-2 cluster_identity: {identity: {pending_rollback: true}}}
  error: an upgrade step is running or was interrupted
  steps: []

it resumes after a host has lost its records, and writes none:
  run: unmanage -ekube_unmanaged=coredns -ekube_confirm=unmanage:test
  answers: {master-2 cluster_identity: {identity: {node_role: unmanaged}}}
  error: "kube_confirm: unmanage:test"
  steps: [lock, unlock]
