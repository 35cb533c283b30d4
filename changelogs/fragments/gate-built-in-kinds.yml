---
minor_changes:
  - >-
    manifest - validate all fields of the built-in kinds that a release can contain, such as autoscalers, ingresses,
    roles, Secrets and webhooks. A finding ``unknown`` names the fields that were not validated, such as CEL
    expressions.
  - manifest - reject kinds and API versions that a built-in API group does not have in the selected Kubernetes version.
  - manifest, affinity_info - ``unknown-field`` also reports the fields of later Kubernetes versions.
bugfixes:
  - >-
    manifest, affinity_info - an environment variable of the wrong type in the pod template of a custom resource is no
    longer shown as ``null``.
