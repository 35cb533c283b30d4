---
major_changes:
  - kubectl-gate - the Python package ``quorum-kube`` installs the collection and a command that runs the gate without
    Ansible. It comes with a pre-commit hook, a GitHub Action and a GitLab template.
minor_changes:
  - manifest - add the report formats ``codequality`` and ``github``.
  - manifest - the option ``return_values`` selects which of the large values the task returns.
  - manifest - warn about kinds that cannot be listed in the live cluster.
  - manifest, schedule_info - import the library ``kubernetes`` only for a live cluster.
