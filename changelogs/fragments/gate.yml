---
minor_changes:
  - manifest - validate LimitRanges, ResourceQuotas, PodDisruptionBudgets, PersistentVolumeClaims, PriorityClasses,
    RuntimeClasses, and the name, type, selector and ports of Services.
  - manifest - the text report counts the objects of which only the metadata was checked.
removed_features:
  - gate - remove the separate module for reports. ``quorum.kube.manifest`` prints its own.
security_fixes:
  - manifest - the diff of a deleted Secret no longer contains its last-applied annotation.
bugfixes:
  - manifest - accept a Node with a namespace, and a custom resource of the kind LimitRange.
  - manifest - report ``rbac.authorization.k8s.io/v1alpha1`` and ``scheduling.k8s.io/v1alpha1`` as removed.
  - manifest - validate names, labels and annotations of all kinds without a cluster.
  - manifest - report an option of the wrong type together with all other invalid options.
  - manifest - skip named pipes in directories instead of waiting forever.
  - manifest - a type error in a workload no longer causes findings for its Service, autoscaler and disruption budget.
  - manifest - a pod that fits by preemption is a warning instead of an error, also before Kubernetes 1.37.
  - manifest - fix a crash on an autoscaler that is defined twice with different targets.
  - schedule_info - preemption no longer restores a running pod that the manifest replaces.
  - site - find the kubeconfig for ``kube_gate_src`` if ``kube_cluster_name`` is set for a group other than ``all``.
