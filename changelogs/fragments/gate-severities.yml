---
minor_changes:
  - manifest - report removed immutable fields, volumes of removed plugins, and probes of undeclared ports.
  - manifest - report a kustomize patch without its kustomization, and duplicates in alternative files, as notes.
  - snapshot - record applied field names and checksums of pod templates. Save snapshots again to use them.
bugfixes:
  - manifest - only warn about Pod Security, quotas and LimitRanges if a running workload needs no new pod.
  - manifest - accept an unchanged Job whose template a webhook has extended.
  - manifest - drop the notes about fields that a server-side dry run has validated.
security_fixes:
  - manifest - hide the credentials of webhook URLs in findings and reports.
