---
breaking_changes:
  - reset, restore - ``kube_reset_confirm`` and ``kube_restore_confirm`` take the name of the cluster instead of ``true``.
minor_changes:
  - playbooks - a run that can interrupt a service locks the cluster, and the certificate timers wait for it.
    ``kube_break_lock`` takes the lock from a run that has failed on another controller.
  - playbooks - each host records its cluster, and a host with another name or CA stops the run before any change.
  - maintenance, remove_node, upgrade - a drain starts only if pods can be created, and the next node waits for the
    evicted workloads. The run fails if the checks of ``status`` find more problems at its end than at its start.
  - reset - lists the hosts first, saves the last copy of the cluster's keys, and rejects a part that costs etcd its quorum.
  - upgrade - the plan shows all edits of the static pods that would be lost, and stray files among their manifests.
bugfixes:
  - site - stop while an interrupted upgrade step waits for its rollback, which would undo later changes.
