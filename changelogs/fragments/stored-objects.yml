---
minor_changes:
  - >-
    manifest, kubectl-gate - with a live cluster, a ConfigMap or Secret that a pod requires, and that is neither in the manifests nor in the cluster,
    is the new warning ``configuration-missing``. It fails a run with ``fail_on_warnings``. The gate keeps only whether the object exists.
    The reader role needs no new right, and gets one note.
  - >-
    manifest, kubectl-gate - the releases that one root of Flux or Argo CD, or one helmfile, deploys to one cluster share its nodes and quotas.
    For other releases, the last line says that each was checked alone, and so does the new key ``checked_alone``.
bugfixes:
  - >-
    manifest, kubectl-gate - the gate checks a workload as it will be stored, with what the apply keeps of ``kubectl set``, ``patch`` and ``rollout pause``.
    It predicted the class, the nodes and the rollout without these fields. The note ``apply-keeps-field`` names them.
    Save your snapshots again, so that they show which lines a client-side apply removes, and the range of node ports.
  - >-
    manifest, kubectl-gate - an unknown ``timeZone``, a ``clusterIP`` outside the ServiceCIDRs, and a ``nodePort`` outside the range that the pods
    of kube-apiserver show are errors. So is a server-side apply that drops a key from another manager's ``nodeSelector``.
  - manifest, kubectl-gate - a quota counts the pods that a release leaves alone as they are, and not with the defaults of a later LimitRange.
  - >-
    kubectl-gate - ``why`` no longer confirms a patch that undoes the correction of a template, or that changes nothing.
    It reports a failed resize and an error of the scheduler, and advises a memory limit for a container that has filled its node.
