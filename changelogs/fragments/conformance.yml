---
minor_changes:
  - tests - ``make conformance`` runs the conformance and NetworkPolicy tests of Kubernetes on the cluster of the demo, without a container registry.
