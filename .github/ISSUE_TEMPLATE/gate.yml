---
name: The gate is wrong
description: The gate reports a false error, misses a real one, or crashes.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: "`tests/kubernetes/differences.md` lists the known differences. Remove secrets from everything that you paste."
  - type: input
    attributes:
      label: Versions
      description: The output of `kubectl-gate --version`, and the version of Kubernetes.
    validations: {required: true}
  - type: textarea
    attributes:
      label: Smallest manifest that shows it
      description: For scheduling, include the Node objects.
      render: yaml
    validations: {required: true}
  - type: textarea
    attributes:
      label: Command and output of the gate
      render: console
    validations: {required: true}
  - type: textarea
    attributes:
      label: What Kubernetes does
      description: For example, the output of `kubectl apply --dry-run=server`, or the events of the pod.
      render: console
