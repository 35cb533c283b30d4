---
minor_changes:
  - docs - ``make docs`` builds a site with offline search and a reference of all public plugins, roles and playbooks.
  - docs - add guides in English and Simplified Chinese on QoS, affinity, Pending pods and high availability.
  - docs - ``docs/stability.md`` says which names are stable and for how long.
  - examples - add the definition of an execution environment.
