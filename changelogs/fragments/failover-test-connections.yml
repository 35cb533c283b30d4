---
bugfixes:
  - endpoint_downtime - the number of connections is returned as ``connections``; ``attempts``, its name of before, is what
    Ansible calls its own retries of a task, which ``failover_test`` told instead.
