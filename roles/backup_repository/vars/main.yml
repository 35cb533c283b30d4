---
__backup_repository_record: /var/lib/quorum.kube/restic.installed
