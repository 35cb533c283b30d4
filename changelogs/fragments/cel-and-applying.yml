---
minor_changes:
  - manifest - evaluates the CEL rules of CRDs and ValidatingAdmissionPolicies if the extra ``cel`` is installed, and
    names the webhooks that match a release. The new option ``crds`` supplies CRDs from files.
  - manifest - knows what client-side apply, server-side apply and Helm reject. The new option ``server_side`` selects
    server-side apply, and ``dry_run=server`` adds the response of the live cluster.
  - manifest - an unknown field is an error, and a field that a feature gate drops is a warning.
  - manifest - the next pods of a workload get the containers and tolerations that admission has added to its pods.
  - snapshot - saves field managers, admission policies and webhooks. Allow it to list the resources of
    ``admissionregistration.k8s.io``.
bugfixes:
  - manifest - the advice to remove ``spec.replicas`` or to use ``Recreate`` no longer scales a workload down, or fails
    with server-side apply.
  - manifest - ``restartPolicy`` on an ordinary container is invalid in Kubernetes 1.28, too.
