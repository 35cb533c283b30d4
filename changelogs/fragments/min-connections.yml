---
minor_changes:
  - endpoint_downtime - add the option ``min_connections``, so that a stop file cannot end a measurement too early.
