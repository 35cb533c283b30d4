---
minor_changes:
  - manifest - simulate the rollout of every running workload by default. ``kube_gate_rollout`` adds new workloads.
  - >-
    manifest - add the rules ``autoscaler-disabled``, ``claim-never-binds``, ``configuration-key-missing``,
    ``container-never-starts``, ``kubelet-rejects-pod`` and ``sysctl-forbidden``.
  - manifest - report how many pods of a workload run, name the victims of a preemption, and report each cause once.
bugfixes:
  - manifest - do not count the running pods of an updated workload twice against a quota.
  - manifest - keep the current number of pods if ``spec.replicas`` is omitted, within the range of the autoscaler.
  - manifest - accept a required pod affinity to a later manifest, and Jobs that fit one after another.
  - schedule_info - bind the claims and volumes of the manifests like the PersistentVolume controller.
