---
- id: kubectl-gate
  name: kubectl-gate
  description: Predict what Kubernetes does with manifests.
  language: python
  additional_dependencies: [".[cel]"]
  entry: kubectl-gate
  args: [--recursive, --filename=manifests]
  # The manifests are one release: a changed or deleted file can break an object in another file.
  pass_filenames: false
  always_run: true
  stages: [pre-commit, pre-merge-commit, pre-push, manual]
  minimum_pre_commit_version: 3.2.0
