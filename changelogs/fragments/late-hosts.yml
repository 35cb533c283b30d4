---
bugfixes:
  - playbooks - check the cluster of a host that was down at the start of a run, or that ``--limit`` excludes, before each task on it.
