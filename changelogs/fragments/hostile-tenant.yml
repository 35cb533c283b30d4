---
security_fixes:
  - playbooks - plans, warnings and failure messages escape control characters and commands for CI servers, which a tenant could write into an owner reference.
  - playbooks - one pod of a tenant could stop the plans, the add-ons and a forced drain.
    An object that cannot be modeled is now a warning, and a forced drain ends despite finalizers, long grace periods and forged owners.
  - pod_network - one object with deeply nested ``managedFields`` froze the enforcement of NetworkPolicy on all nodes, and stopped drains, plans and ``status``.
  - pod_network - one NetworkPolicy with tens of thousands of rules froze the enforcement on the nodes of its pods.
    A policy with more than 2,000 rules, ports and selectors now allows nothing.
  - playbooks - a deeply nested or very large pod or Secret stopped ``remove_node``, a restore, a key rotation or a forced drain.
    A pod's anti-affinity no longer fails the check ``workload``.
  - status - an Event about a sandbox counts only in the namespace of its pod, and for the node of that pod.
minor_changes:
  - playbooks - ``kube_drain_force`` also takes a list of namespaces and workloads, and then spares all others.
