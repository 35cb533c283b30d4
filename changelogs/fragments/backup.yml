---
major_changes:
  - backup, restore - new playbooks that save the whole cluster in one Ansible Vault file, and bring it back on blank
    hosts, also with other addresses.
minor_changes:
  - status - show the age of the last cluster backup, and warn after seven days.
