---
breaking_changes:
  - >-
    upgrade, maintenance, remove_node, site - a drain waits for the running pod of a Job that an eviction would end,
    such as one with ``backoffLimit: 0``, and stops after ``kube_drain_timeout_seconds``. For a longer Job, raise that timeout,
    or give the Job up with ``-e kube_drain_force=NAMESPACE/job/NAME``.
  - >-
    kubectl-gate, manifest - a release that would wait for a pod on an unreachable node is rejected, such as one with ``Recreate``,
    a StatefulSet, or a DaemonSet whose ``maxUnavailable`` is used up. Repair the node or delete its Node first.
  - >-
    kubectl-gate, manifest - ``drain`` reports an error if it ends a Job, if admission or a stopped webhook prevents a replacement,
    or if a removal takes the last node of a bound volume. ``survive`` counts such pods as ``unplaced``. Follow the fix, or waive the finding.
minor_changes:
  - >-
    kubectl-gate, manifest - the capacity table says what a loss does to each service, wraps its sentences, and marks an answer
    as ``tight`` if it depends on the order of the pods. The report has a typed ``reason`` in ``survival[].fates``, ``drain.affected``
    and ``capacity.nodes[].services``.
  - >-
    kubectl-gate, manifest, upgrade, maintenance, remove_node - the new warning ``drain-loses-data`` names a pod that leaves its data
    in a ``hostPath``. Save snapshots again, so that they record which volumes a pod writes to.
bugfixes:
  - kubectl-gate - the capacity table offers no node that holds data in a ``hostPath``, or that a CronJob or a workload without replicas needs.
  - kubectl-gate - the capacity table says how many pods and namespaces a snapshot of another tool has, and an unreadable one gets no table.
  - kubectl-gate - ``--drain-remove`` accepts a pod that is Pending only until the Node is deleted.
  - kubectl-gate, upgrade - a resource that only another scheduler or an extender counts, such as a shared GPU, is unknown instead of an error.
  - node_labels - no longer refuses a harmless change because of the names of the pods, and names the pods that a restart would preempt.
  - rebalance, kubectl-gate why - move a pod whose ``hostPath`` is only read, or belongs to the system.
