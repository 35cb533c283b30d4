---
minor_changes:
  - >-
    manifest - the options ``drain``, ``drain_batch`` and ``drain_remove`` (``kubectl gate --drain NODE``) rehearse node drains.
    They report budgets that block, pods that stay Pending or are lost, and the largest safe batch.
