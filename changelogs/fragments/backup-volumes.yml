---
breaking_changes:
  - >-
    backup - with a repository, also sends the cluster and the volumes, waits for the uploads, and fails if a volume is not saved.
    Allow a script the time for that. List each claim that you do not need, or that you save yourself, in ``kube_volume_backup_exclude``.
  - >-
    restore - fails after all its other work if a volume does not come back; so does ``--check``.
    To accept such a loss, list the claim in ``kube_volume_backup_exclude``.
minor_changes:
  - backup - shows the age of each volume's backup.
  - backup_verify - tests that the keys of a backup decrypt its Secrets.
  - restore - the plan tests the login of each node to an ``sftp:`` repository. So does the plan of ``volume_restore``.
bugfixes:
  - status - no longer advises ``volume_restore`` for a volume that no repository can have.
