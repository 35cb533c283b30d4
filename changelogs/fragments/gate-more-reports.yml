---
minor_changes:
  - manifest - add the rules ``claim-shared``, ``generated-pod-invalid`` and ``webhook-blocks-own-pods``.
  - manifest - a kustomize patch without its kustomization gets one error that says so.
bugfixes:
  - manifest - accepts a nested YAML key that repeats with the same value, as kubectl does.
  - manifest - a LimitRange without a namespace sets its defaults in the namespace of the task.
  - manifest - a new ReadWriteMany claim no longer ties its pods to one node, and a finished Job needs no quota.
  - manifest - reports a missing ConfigMap or Secret that has the name of a workload.
security_fixes:
  - manifest - reports no longer show misspelled or misplaced data of a Secret, or the data in a SecretList.
