---
breaking_changes:
  - >-
    gate - a check is ``incomplete``, with the exit code 3, if it has skipped CEL rules because their library is missing.
    Install the extra ``cel`` with Python 3.14, or add ``--dry-run=server``. ``state: present`` and the add-ons warn, and apply.
  - >-
    gate - a check against a cluster is ``incomplete`` if it has not checked the pods of a custom resource.
    Pass ``--pod-template-paths``, or accept the kind with ``unchecked_kinds`` in the policy or in ``.kubectl-gate.yaml``.
    The report shows the option and the line. ``state: present`` and the add-ons warn, and apply.
minor_changes:
  - gate - the last line says what was not checked, such as the scheduling without a cluster, and names the webhooks that were not asked.
  - gate - recognizes a custom resource without a pod template, such as a TrainJob, by its requests or limits of CPU, memory or devices.
  - gate - checks the pods of a RayService.
  - gate - checks the pod templates of operators' jobs against the admission policies for pods, and names the webhooks that match them.
bugfixes:
  - gate - in an export without ``managedFields``, the fields that were set by hand, such as with ``kubectl set resources``, count for the class and the nodes.
  - gate - a count that is no integer, such as a quoted ``replicas`` in the job of an operator, is an error. It counted as the default.
  - gate - the running pods that a custom resource owns through other objects no longer count twice.
  - gate - accepts a mount of the volume ``ray-token``, which KubeRay adds with ``enableK8sTokenAuth``.
  - gate - the proposed ``--pod-template-paths`` has the paths of all objects of a kind, and not only those of the first object.
  - gate - refuses a snapshot that an error has cut short. Only the snapshots that this version saves show that; earlier ones still open.
  - gate - with a live cluster, reports a wrong key of a ConfigMap or Secret of the cluster, and the change of an immutable one. It keeps no values.
