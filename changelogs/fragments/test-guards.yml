---
trivial:
  - tests - notice the removal of eight more guards of the lock, reset, add-ons, the survey and admission policies.
