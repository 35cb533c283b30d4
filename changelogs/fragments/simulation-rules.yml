---
breaking_changes:
  - >-
    gate - drains and node failures now count the ResourceQuotas, with the current template and the current defaults of the LimitRanges.
    If a quota rejects the replacement of an evicted pod, ``--drain`` reports the error ``drain-loses-pod``. Raise the quota before the drain.
  - >-
    gate - a bare Pod that fits in its ResourceQuota only after old pods have stopped is now the error ``quota-exceeded``, because the apply fails at once.
    Raise the quota, or create the Pod in a later step.
bugfixes:
  - gate - with a cluster, the simulation decides about ``rollout-exceeds-quota`` for each workload that runs.
  - gate - ignores a quota such as ``limits.nvidia.com/gpu``, as Kubernetes does. Use ``requests.nvidia.com/gpu``.
  - gate - a LimitRange of the release replaces the stored LimitRange of the same name in the simulation, too.
  - schedule_info - ``survive`` and ``rollout`` count the ResourceQuotas.
