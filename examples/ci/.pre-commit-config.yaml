---
repos:
  - repo: https://github.com/quorum-kube/quorum.kube
    rev: v1.0.0
    hooks:
      - id: kubectl-gate
        args: [--recursive, --filename=manifests, --namespace=shop]
