---
bugfixes:
  - container_runtime - uninstall no longer passes an option to ``systemctl kill`` that requires systemd 252.
  - preflight - openEuler is an untested system of the Red Hat family (a warning), not an unknown one (an error).
