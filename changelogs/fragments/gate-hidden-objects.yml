---
security_fixes:
  - >-
    kubectl-gate, manifest - if the policy has unwaivable rules, a release counts as not checked if it depends on something that the gate
    cannot see, such as values in a Secret, a variable from the cluster, or a Git source that only the cluster defines.
    Settle these with ``secret_values``, ``variables`` and ``own_sources`` in ``.kubectl-gate.yaml``.
  - kubectl-gate, manifest - check the test hooks of a chart that are also installed, or that Flux or Argo CD runs.
  - >-
    kubectl-gate, manifest - apply the patches, components and images of Flux and Argo CD in the order of these tools.
    Also apply Flux's ``commonMetadata``, ``substituteStrategy`` and ``literal``, and let ``valuesFiles`` replace the defaults of a chart.
  - >-
    kubectl-gate, manifest - choose between Helm, kustomize and plain files as Argo CD does, and check all objects in a directory that
    Flux or Argo CD deploys, including those that look like a cluster snapshot or the settings of a tool.
  - >-
    kubectl-gate, manifest - an Application with a ``sourceHydrator``, or with an ``operation`` that syncs another source, counts as not checked.
    So does a release of helmfile whose ``helmDefaults.args`` set values.
