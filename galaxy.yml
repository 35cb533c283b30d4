---
namespace: quorum
name: kube
version: 0.11.0
readme: README.md
authors:
  - The quorum.kube authors
description: From blank Linux hosts to a highly available Kubernetes cluster, and a gate that predicts what Kubernetes does with manifests
license:
  - GPL-3.0-or-later
tags:
  - infrastructure
  - kubernetes
  - highavailability
  - haproxy
  - keepalived
  - etcd
  - scheduling
dependencies:
  ansible.posix: ">=2.0.0"
  community.crypto: ">=3.0.0"
repository: https://github.com/quorum-kube/quorum.kube
documentation: https://github.com/quorum-kube/quorum.kube/blob/main/docs/README.md
issues: https://github.com/quorum-kube/quorum.kube/issues
build_ignore:
  - .ansible
  - .ansible-lint
  - .cache
  - .ci
  - .github
  - .gitignore
  - .hypothesis
  - .import_linter_cache
  - .importlinter
  - .mypy_cache
  - .pre-commit-hooks.yaml
  - .pytest_cache
  - .python-version
  - .ruff_cache
  - .yamllint
  - Makefile
  - pyproject.toml
  - action.yml
  - build
  - changelogs/.plugin-cache.yaml
  - collections
  - dist
  - extensions
  - molecule
  - tests
  - "*.tar.gz"
  # Secrets of a site, which a checkout holds after a run of its examples.
  - .etcd-backup
  - .etcd-ca
  - .kube
  - "*/.etcd-backup"
  - "*/.etcd-ca"
  - "*/.kube"
  - "*.db"
  - "*.key"
  - "*.vault"
  - "*admin.conf"
