---
bugfixes:
  - >-
    kube_addons, manifest, kubectl-gate - with ``traefik``, an Ingress is admitted if its allow list contains ``0.0.0.0/0``.
    The API server denied the HTTP-01 challenges of cert-manager. Run ``site`` to repair the policy of a running cluster.
