---
security_fixes:
  - kubectl-gate - the GitHub Action pins other actions by commit, and its Python packages by hash.
  - kubectl-gate - the CI examples, SARIF reports and systemd units no longer name a repository that is not published.
    Replace it in your pipelines with a clone that you control.
