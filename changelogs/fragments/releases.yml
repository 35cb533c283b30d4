---
minor_changes:
  - manifest, kubectl-gate - check the Argo CD Applications that are written in Jsonnet. This requires ``jsonnet`` in ``PATH``.
  - manifest - the new options ``chart``, ``values`` and ``create_namespace`` check a Helm chart as ``helm install`` renders it.
  - manifest - with ``state=gated``, the gate finds the charts, kustomizations and releases of Flux and Argo CD in ``src``,
    and builds and checks each alone. Findings name their ``release``, and the template or patch in ``source``.
  - manifest - the new option ``exclude`` skips paths, and ``baseline`` reports only the findings that an earlier report lacks.
  - manifest - files in a directory that are no manifests are skipped and counted. Encrypted and substituted values are unknown.
  - manifest - the brief report of an accepted release only counts its notes.
security_fixes:
  - manifest - with ``state=gated``, a link in a directory of ``src`` is unreadable if it leads out of the given directories.
  - snapshot - the file omits the annotation ``kubernetes.io/change-cause``, which may contain a command line with credentials.
bugfixes:
  - manifest - a document may define a YAML anchor again, and the output of ``helm template`` may repeat a key.
  - manifest, kubectl-gate - the finding for an unknown field names the tool that applies the release.
  - manifest, kubectl-gate - the error for a missing file of a chart or kustomization names the file once.
  - manifest, kubectl-gate - a release whose failed build is tolerated by a baseline or policy is ``not checked``.
  - manifest, kubectl-gate - findings point to the line of a kustomization that adds invalid metadata or names a missing file.
  - manifest, kubectl-gate - patches and values files in use do not count as skipped, and a remote URL shows its ``ref``.
  - manifest, kubectl-gate - a note names the admission policies that other releases are not checked against.
  - manifest, kubectl-gate - the gate finds more policy rules that can never match.
  - manifest, kubectl-gate - the advice to lower a request considers the nodes that an autoscaler can add.
  - manifest, kubectl-gate - a duplicate entry that server-side apply rejects gets no additional warning.
  - manifest, kubectl-gate - findings point to the entry of ``replacements`` or ``transformers`` that sets the field.
  - manifest, kubectl-gate - the ``reason`` of a policy rule can no longer remove the fix from its finding.
