---
minor_changes:
  - kubectl-gate - ``why`` warns if a move may put all replicas of a workload on one node.
  - kubectl-gate, manifest - ``unchecked`` accepts a name such as ``HelmRelease shop/redis``, without the path and the environment.
bugfixes:
  - >-
    kubectl-gate, manifest - invalid YAML in a ConfigMap of ``valuesFrom``, or in ``helm.values`` of an Application, is an error.
    The gate used to check the chart without these values, and accept it.
  - kubectl-gate, manifest - a file ``.kubectl-gate.yml`` is an error that names the right suffix, instead of being ignored.
  - kubectl-gate - ``why`` no longer says that a pod runs before it has started, or that the cluster lacks an object of a kind that it does not explain.
