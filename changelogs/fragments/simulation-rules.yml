---
breaking_changes:
  - >-
    gate - drains and node failures now count the ResourceQuotas, with the current template and the current defaults of the LimitRanges.
    If a quota rejects the replacement of an evicted pod, ``--drain`` reports the error ``drain-loses-pod``. Raise the quota before the drain.
  - >-
    gate - a bare Pod that fits in its ResourceQuota only after old pods have stopped is now the error ``quota-exceeded``, because the apply fails at once.
    Raise the quota, or create the Pod in a later step.
  - >-
    gate - ``preempts`` is now an error if a preempted pod cannot return, or if its Job fails. Add capacity.
    If the pod is meant to be preempted, give it a PriorityClass with a negative value. To keep the warning, add ``findings: {preempts:
    warning}`` to your policy.
  - >-
    gate - checks the workload of an autoscaler in the release, even if only the cluster has that workload.
    A ``minReplicas`` that exceeds a quota or the nodes is now an error. Lower ``minReplicas``, or raise the quota or add nodes first.
  - >-
    gate - a node without pods, such as a planned node in a second ``--snapshot``, now gets the pods of the DaemonSets.
    A release that needs their resources is now rejected. Plan larger nodes, or more nodes. If you have subtracted the DaemonSets from
    ``allocatable``, undo that.
minor_changes:
  - >-
    gate - the new warning ``separates-pods`` names the pods that a rollout leaves without the pods that their affinity requires, and the
    restart that reunites them.
  - gate - a release that only waits for the resources or the quota of a running Job gets the new warning ``waits-for-job`` instead of an error.
  - gate - ``blocks-running-workloads`` also reports the pods that would not fit in a quota or on a node with the new defaults of a LimitRange.
  - node_labels - warns if a new label or taint would move a pod away from its data in a ``hostPath``.
bugfixes:
  - gate - a pod that terminates on a healthy node no longer keeps its resources and its quota in the simulations.
  - >-
    gate - an unchanged StatefulSet with a pod on an unreachable node gets a warning, and no longer blocks the other workloads of the release.
    The action ``manifest`` does not wait for that StatefulSet.
  - >-
    gate - warns of a pod that stays on an unreachable node because of its toleration, and of an ``OnDelete`` StatefulSet that cannot scale
    because of an unready pod.
  - >-
    gate - a writable ``hostPath`` below ``/etc``, such as ``/etc/pihole``, counts as data. Save a new snapshot, because older ones do not show
    whether a pod writes there.
  - playbooks - a drain stops at once at a PodDisruptionBudget with the condition ``SyncFailed``, and names that cause instead of "requires 0 of 0 pods".
  - gate - with a cluster, the simulation decides about ``rollout-exceeds-quota`` for each workload that runs.
  - gate - ignores a quota such as ``limits.nvidia.com/gpu``, as Kubernetes does. Use ``requests.nvidia.com/gpu``.
  - gate - a LimitRange of the release replaces the stored LimitRange of the same name in the simulation, too.
  - schedule_info - ``survive`` and ``rollout`` count the ResourceQuotas.
  - gate - in a simulated rollout, a waiting pod gets the resources of a stopped pod before the pods that are created later.
