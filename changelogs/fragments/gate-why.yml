---
minor_changes:
  - kubectl-gate - ``kubectl gate why`` explains a pod, a workload or a node, with plans that the simulation has confirmed. Alone, it audits the cluster.
  - kubectl-gate - ``kubectl gate snapshot`` saves a cluster snapshot without Ansible. Add ``events`` and ``metrics.k8s.io`` to the reader's ClusterRole.
  - snapshot - a pod keeps its heap settings, its ``emptyDir`` volumes, and the reasons why it was evicted, killed or not scheduled.
  - kubectl-gate - the ``maxReplicaCount`` of a KEDA ScaledObject is scheduled like the maximum of a HorizontalPodAutoscaler.
bugfixes:
  - kubectl-gate - ``why`` confirms a changed template, a lifted cordon and a priority class for every order of events.
  - kubectl-gate - the commands of a plan end with a nonzero exit code if a step has failed.
  - kubectl-gate - the audit reports missing pods, failed Jobs, pods that stay in Terminating, and a cluster whose workers are all cordoned.
  - kubectl-gate - ``why`` refuses a snapshot without pods.
  - kubectl-gate - after an in-place resize or a change of the template, drains and moves expect the pod that the template describes.
  - rebalance - it plans for the pod that a dry run returns, and a writable inline CSI volume counts as local data.
  - snapshot - a part of a password no longer passes for a heap setting.
