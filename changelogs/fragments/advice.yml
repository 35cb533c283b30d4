---
minor_changes:
  - gate - the fix for the QoS class Guaranteed says how much more all replicas reserve. It also offers to lower the limits, and names that risk.
  - pod_qos_info - returns ``to_guaranteed_reserves`` and ``to_guaranteed_by_limits``.
  - gate - ``why`` counts new nodes for all Pending pods of a workload, and shows a neighbor that uses little of the memory that it requests.
bugfixes:
  - gate - no longer reports an immutable field of a hook that Helm or Argo CD deletes before it creates the new one.
  - gate - treats ``$NAME`` as a placeholder, like ``${NAME}``, except in releases in which Flux replaces the variables.
  - gate - advises ``matchLabelKeys`` if a rollout leaves a hard spread constraint uneven, and not the constraint that the manifest has.
  - gate - ``why`` no longer advises a ``maxUnavailable`` or a number of replicas with which the rollout would still hang. That advice could stop a ready pod.
  - gate - a fix names the owner of a pod that would come back, and the Rollout or CronJob in place of its ReplicaSet or Job.
  - gate - the cause of a Pending pod no longer starts with nodes that would be too small even if they were empty.
  - gate - ``why`` accepts a training job whose pods share a node, and reports two jobs that block each other.
  - gate - rejects a pod of another scheduler, such as Volcano, that is larger than each node, unless an autoscaler can add a larger node.
  - gate - ``why`` and the playbook ``status`` expect no certificate for a host that ends in ``.invalid``.
  - gate - advises ``unhealthyPodEvictionPolicy`` if an unready pod blocks a drain, as the playbooks now do. It names ``maxUnavailable`` only if that helps.
  - gate - ``loss-not-survived`` names its cause in the plain words of ``unschedulable``. ``-v`` and the JSON report keep the scheduler's message.
