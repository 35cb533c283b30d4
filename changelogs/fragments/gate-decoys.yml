---
minor_changes:
  - kubectl-gate, manifest - the rule ``variable-missing`` names a variable of Flux that is misspelled, or that Flux replaces with nothing.
bugfixes:
  - kubectl-gate, manifest - a name with a gap such as ``web-.example.com`` is no error if the values of its chart are a guess.
security_fixes:
  - kubectl-gate, manifest - also check a chart as an upgrade if it asks for ``.Release.IsUpgrade`` or ``.Release.IsInstall``.
  - kubectl-gate, manifest - a ResourceSet of the Flux Operator counts as a release that is not checked.
  - >-
    kubectl-gate, manifest - if the policy has unwaivable rules, a declaration, an overlay or a chart counts as checked
    only below an entry point, because it could be a decoy. Add the ``entry_points`` that the gate proposes to ``.kubectl-gate.yaml``.
    With ``--chart``, pass the release name and the namespace.
  - >-
    kubectl-gate, manifest - if the policy has unwaivable rules, stand-ins and named variables cover a secret of the repository
    only if ``reviewed_secrets`` in ``.kubectl-gate.yaml`` has its digest.
  - >-
    kubectl-gate, manifest - if the policy has unwaivable rules, a release counts as not checked if its own templates use ``lookup``,
    ``.Release.Revision`` or the ``.Capabilities`` of an unknown cluster, or if a custom resource in it deploys other objects.
