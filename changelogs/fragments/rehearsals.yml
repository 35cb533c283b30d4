---
minor_changes:
  - upgrade, maintenance, remove_node playbooks - their plans rehearse the drains on the live cluster. They warn about pods that have to wait, and do not start if a drain would hang or lose a workload, unless ``kube_drain_force`` is set.
