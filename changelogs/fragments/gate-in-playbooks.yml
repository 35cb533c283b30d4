---
breaking_changes:
  - >-
    schedule_info - a workload that already runs is now checked as an update, so its pods count only once. To ask
    whether a second copy fits beside the running workload, give the copy another name.
