---
# The host's own repository, if it has the form sftp:. Only the URLs of other storage contain credentials.
__sftp_url: >-
  {{ (kube_backup_repository if inventory_hostname in __topology.backup_senders
      else kube_volume_repository if inventory_hostname in __topology.volume_senders
      else '') | regex_findall('^sftp:.*') | first | default('') }}
