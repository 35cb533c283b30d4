---
minor_changes:
  - manifest - the gate tries each fix that names the change of a field, and hides it if the finding stays or another error appears.
  - manifest - with ``mode=each``, the fix for missing room also counts the nodes.
  - manifest - the rule ``selector-misspelled`` checks the selectors of webhooks, admission policies and aggregated ClusterRoles,
    and ``reference-missing`` follows FlowSchemas.
