---
minor_changes:
  - upgrade, maintenance, remove_node playbooks - their plans rehearse the drains on the live cluster. They warn about pods that have to wait, and do
    not start if a drain would hang or lose a workload, unless ``kube_drain_force`` is set.
  - site playbook - it names the running pods that a new taint, a removed label, larger reservations, a lower ``maxPods`` or a stricter Pod Security
    level would harm, and fails unless ``kube_drain_force`` is set.
  - node_labels module - add the options ``disruptions`` and ``new_nodes``.
