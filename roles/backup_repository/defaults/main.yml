---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# The restic repository. If empty, the role removes the timer. A change applies in place.
backup_repository_url: ""

# Password that encrypts the repository. A change applies in place.
backup_repository_password: ""

# Environment of restic, such as the credentials of the storage. A change applies in place.
backup_repository_env: {}

# How many backups stay, for each period. A change applies in place.
backup_repository_keep:
  last: 12
  daily: 7
  weekly: 4
  monthly: 6

# Whether the node only adds backups, and deletes none. A change applies in place.
backup_repository_append_only: false

# Schedule in the format of systemd.time. Each node adds a random delay of up to 30 minutes. A change applies in place.
backup_repository_schedule: "*-*-* 03/6:00:00"

# Whether to send a backup even if none is due. A change affects only what a playbook does.
backup_repository_now: false

# The settings of the inventory that a restore compares. A change applies in place.
backup_repository_cluster: {}

# The node's data_dir, and the patterns of the claims to exclude. If empty, the role removes the timer for volumes. A
# change applies in place.
backup_repository_volumes: {}

# The url, password and env of the node's own repository for its volumes. A change applies in place.
backup_repository_volume_repository: {}
