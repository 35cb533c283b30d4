---
trivial:
  - tests - notice the removal of eight more guards of the lock, reset, add-ons, the survey and admission policies.
  - >-
    tests - run the actions in the test's process, and notice the removal of more guards of backups, restores, add-ons,
    settings, upgrades, the survey, admission policies and the gate's downloads.
  - >-
    tests - notice the removal of the guards of repairs, rollbacks, the checks before and after a run, and the checks of
    ``status``.
