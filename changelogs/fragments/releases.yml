---
minor_changes:
  - manifest - the new options ``chart``, ``values`` and ``create_namespace`` check a Helm chart as ``helm install`` renders it.
