---
minor_changes:
  - manifest - show one screen with equal findings grouped. ``-v`` shows all findings and the eviction order.
  - manifest - check the manifests beside a kustomization, or build it with ``kustomize`` (``kube_gate_kustomize``).
  - >-
    manifest - add the rules ``backend-missing``, ``generated-name-invalid``, ``hook-dependency-missing``,
    ``ingress-route-conflict``, ``limit-unreachable``, ``network-policy-not-enforced``, ``service-address-conflict``
    and ``service-selects-other-pods``.
bugfixes:
  - manifest - do not warn about tolerations, host ports and fallback labels that work as intended.
security_fixes:
  - manifest - a manifest can no longer inject lines or commands into a CI log.
