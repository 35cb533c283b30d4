---
minor_changes:
  - >-
    gate - the GitHub action, the GitLab template, the pre-commit hook and the execution environment install the library
    for CEL rules. So does the installation of the README, on every system. If you have copied the GitLab template, copy it again.
bugfixes:
  - preflight - names a host's Python 3.7 or 3.8 as too old, instead of reporting a failed login.
