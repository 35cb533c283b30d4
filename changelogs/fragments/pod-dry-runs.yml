---
breaking_changes:
  - >-
    gate - with a server-side dry run, a policy now checks the pod that the API server returns. So its rules also see
    the containers, requests and images that a webhook adds or changes. Before you upgrade a pipeline, run
    ``manifest`` with ``--check``. If an injected container violates a rule, configure its webhook, or narrow the rule.
minor_changes:
  - >-
    gate - ``manifest``, the add-ons and ``--dry-run=server`` also send one pod of each workload as a dry run. The QoS
    class, the nodes, the rollout and the quotas follow from the pod that the API server returns. The note
    ``pod-changed`` names what admission has changed. The note ``not-asked`` says why a pod was not sent, for example
    because you may not create pods.
bugfixes:
  - >-
    gate - no longer applies a release whose pods a webhook or an admission policy denies. The error
    ``admission-denied`` quotes the API server, and does not need the CEL library.
  - >-
    gate - a dry run stops calling a webhook after its second timeout. It waited for the timeout once for each object.
