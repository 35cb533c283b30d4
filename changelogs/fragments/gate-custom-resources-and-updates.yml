---
minor_changes:
  - manifest - validate CRDs, and custom resources by the schema of their CRD (new rules ``crd-missing`` and
    ``cel-not-evaluated``).
  - manifest - report changes of immutable fields (``immutable-field``), violations of the Pod Security Standards
    (``pod-security``) and the warnings of kube-apiserver (``api-warning``).
  - snapshot - also save workloads, CRDs, APIServices, Ingresses and role bindings. Update the ClusterRole from
    ``docs/snapshot.md``, and save your snapshots again.
bugfixes:
  - manifest - do not report ``namespace-missing`` for a cluster-scoped custom resource.
