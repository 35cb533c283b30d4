---
argument_specs:
  main:
    short_description: Send scheduled backups to a restic repository
    description: Installs restic and the timers that send the cluster and the node's volumes, and sends the first backups.
    options:
      backup_repository_url:
        description: The restic repository. If empty, the role removes the timer. A change applies in place.
        type: str
        default: ""
      backup_repository_password:
        description: Password that encrypts the repository. A change applies in place.
        type: str
        default: ""
      backup_repository_env:
        description: Environment of restic, such as the credentials of the storage. A change applies in place.
        type: dict
        default: {}
      backup_repository_keep:
        description: How many backups stay, for each period. A change applies in place.
        type: dict
        default: {last: 12, daily: 7, weekly: 4, monthly: 6}
      backup_repository_append_only:
        description: Whether the node only adds backups, and deletes none. A change applies in place.
        type: bool
        default: false
      backup_repository_schedule:
        description: Schedule in the format of systemd.time. Each node adds a random delay of up to 30 minutes.
          A change applies in place.
        type: str
        default: "*-*-* 03/6:00:00"
      backup_repository_now:
        description: Whether to send a backup even if none is due. A change affects only what a playbook does.
        type: bool
        default: false
      backup_repository_cluster:
        description: The settings of the inventory that a restore compares. A change applies in place.
        type: dict
        default: {}
      backup_repository_volumes:
        description: The node's data_dir, and the patterns of the claims to exclude. If empty, the role removes the timer for volumes.
          A change applies in place.
        type: dict
        default: {}
      backup_repository_volume_repository:
        description: The url, password and env of the node's own repository for its volumes. A change applies in place.
        type: dict
        default: {}
  uninstall:
    short_description: Stop the backups to the repository
    description: Removes the timers, the passwords, and restic if the role has installed it. The repository stays.
    options: {}
