---
minor_changes:
  - manifest - a policy rule can ``deny`` objects of any kind with a JMESPath expression. A rule that can never match is an error.
  - manifest - a pod that Karpenter or Cluster Autoscaler can give a node gets the note ``needs-new-node`` instead of an error.
  - manifest - if pods lack room, the fix says how many nodes of which kind they need, also with ``survive``.
  - manifest - a fix for a lack of room is shown only if the release has no new error with it.
  - manifest - count the devices of ResourceSlices for pods with resource claims.
  - manifest - report claims with an access mode or a selector that their driver rejects, and drivers that are not installed.
  - manifest - warn if a StatefulSet waits for an unready pod, or a DaemonSet for unreachable nodes, so that the rollout does not start.
  - >-
    snapshot - also save ResourceClaims, ResourceSlices, Karpenter's NodePools and the node groups of Cluster Autoscaler.
    Update the ClusterRole from ``docs/snapshot.md``.
bugfixes:
  - inventory_nodes - respect the reservations and ``maxPods`` of the role kubeadm. Previously, nodes had about 10% too much memory.
  - schedule_info - suggestions no longer send an ordinary pod to the control plane, an unhealthy node or another architecture.
  - manifest - an incomplete workload gets the errors of the API server, unless its path suggests a kustomize patch.
  - schedule_info - pods with a new claim of an ``Immediate`` class, or of an unknown class, take room on a node.
  - schedule_info - with ``survive``, a new network or zonal volume is no longer pinned to its first node.
