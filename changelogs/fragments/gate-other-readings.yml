---
minor_changes:
  - kubectl-gate, manifest - the proposal for ``.kubectl-gate.yaml`` also has ``secret_values``, and ``reviewed_secrets`` with their files.
  - >-
    kubectl-gate, manifest - the reports show the lines of the value to edit, where a similar variable is defined,
    and the environment of a workload that several clusters have.
security_fixes:
  - kubectl-gate, manifest - the line of a finding no longer depends on a file outside the given directories.
  - kubectl-gate, manifest - no guess lowers a finding of an unwaivable rule.
  - kubectl-gate, manifest - the ``values`` of a HelmRelease replace its stand-ins, and post-renderers also get the tests of a chart.
  - >-
    kubectl-gate, manifest - read ``exclude``, ``parameters``, ``valuesObject``, ``namespace`` and ``kubeVersion`` of an Application,
    and the keys in an ApplicationSet, as Argo CD does.
  - >-
    kubectl-gate, manifest - if the policy has unwaivable rules, a file that the gate cannot parse is an error, and a release counts
    as not checked if Flux may leave out one of its files, if the cluster may keep its earlier settings, or if it has a field
    that the gate does not apply. Named variables need an entry in ``reviewed_secrets``.
