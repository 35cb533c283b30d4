---
trivial:
  - tests - ``make demo`` and ``make test`` use prebuilt programs, run their steps in parallel and show progress. ``make test-all`` runs all tests.
  - tests - ``make fidelity VERSION=1.36.3`` replaces the environment variable ``QUORUM_KUBE_RELEASE``.
