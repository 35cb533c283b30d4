---
name: A playbook fails
description: Setup or an operation fails, or leaves the cluster in a wrong state.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Remove passwords, tokens and keys. Report vulnerabilities in private, on the Security tab.
  - type: input
    attributes:
      label: Versions
      description: quorum.kube, ansible-core, Kubernetes, and the distribution of the hosts.
    validations: {required: true}
  - type: textarea
    attributes:
      label: What you ran, what you expected, and what happened
      description: Include the output of the first task that failed.
    validations: {required: true}
  - type: textarea
    attributes:
      label: Inventory groups and variables
      render: yaml
    validations: {required: true}
  - type: textarea
    attributes:
      label: Output of quorum.kube.status
      description: This playbook changes nothing.
      render: console
