---
security_fixes:
  - addons - a user who could write Secrets in a chart's namespace could edit Helm's stored release,
    and so choose what the next run applied or deleted as the administrator.
    A ValidatingAdmissionPolicy now lets only administrators change the release, and a run stops at a release that was not protected.
breaking_changes:
  - addons - to take over a release that Helm has installed before, first delete its history with the command that the run prints.
