---
security_fixes:
  - manifest - reports show no excerpt of a document that is no Kubernetes object, and no value of a variable in ``subPathExpr``.
    A report replaces a link instead of writing to its target.
  - manifest - helm, kustomize, CEL expressions, YAML aliases, and the patterns and defaults of CRDs have limits for time and memory.
    The configuration of a kustomize plugin can no longer send a request to loopback.
  - manifest - like kubectl, all modules read hidden directories except ``.git``, and the ``items`` of any kind. Use ``exclude`` to skip a directory.
  - manifest - a comment or an annotation no longer hides a built-in object in a plain directory.
    ``skipped_files`` names the manifests that a chart does not render.
  - manifest, kubectl-gate - a path that leaves its checkout through a link is an error. Pass the target of the link instead.
  - manifest - a run fails after 15 minutes of builds and checks, or after 128 MiB of output from helm and kustomize.
    It also fails if its input has more than 128 MiB.
  - manifest - the note ``object-dropped`` names each resource that a kustomization removes.
  - snapshot - the file has only checksums of the parameters and options for volume drivers, and only the annotations that the gate reads.
    Save your snapshots again, and replace the credentials that an earlier one has exposed.
  - manifest - a link can no longer leave the given directories through ``/proc`` or a very long path.
bugfixes:
  - manifest - ``hook-dependency-missing`` is a warning if the order of the hooks depends on an unknown release name.
  - manifest - ``service-port-missing`` is a note for the port of a disabled exporter, and for an additional Service with an undeclared port.
  - manifest - a binding to a missing Role is a note, unless the release has a similar or an unbound Role.
  - manifest - ``governing-service-missing`` no longer suggests the Service of other pods.
  - manifest - no warning about a Job behind a Service for metrics, or about a selector for pods that a ClusterRole lets an operator create.
  - manifest - a YAML merge key may have its tag, as in ``!!merge <<``.
  - kubectl-gate - an unexpected exception prints one line, and the exit code is 2.
