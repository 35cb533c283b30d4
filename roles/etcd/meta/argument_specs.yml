---
argument_specs:
  main:
    short_description: Set up an etcd cluster
    description:
      - Creates the CA and the members. Applies changes to one member at a time, the leader last.
      - Downloads use C(kube_mirrors), C(kube_mirror_ca), C(kube_http_proxy) and C(kube_no_proxy), if you set them.
      - The other entry points also read these options.
    options:
      etcd_members:
        description: Required. All members of the cluster, including excluded hosts. A change applies in place.
        type: list
        default: []
        elements: dict
        options:
          name:
            description: Name of the member.
            type: str
            required: true
          address:
            description: Address for clients and peers.
            type: str
            required: true
          addresses:
            description: Additional addresses for its certificates.
            type: list
            elements: str
            default: []
          names:
            description: Additional names for its certificates.
            type: list
            elements: str
            default: []
      etcd_member_name:
        description: Name of this host in O(etcd_members).
          A change is refused, because it must name this host; leave it to the playbooks.
        type: str
        default: "{{ inventory_hostname }}"
      etcd_cluster_name:
        description: Name of the cluster. The cluster token and the CA directory derive from it.
        type: str
        default: kubernetes
      etcd_cluster_token:
        description: Token for the first start. Only members with the same token form a cluster.
          A change is refused, because only a new cluster reads it; create a new cluster for another value.
        type: str
        default: "{{ etcd_cluster_name }}"
      etcd_allow_even_members:
        description: Whether to accept an even number of members, for example while you replace one.
          A change affects only what a playbook does.
        type: bool
        default: false
      etcd_version:
        description: Version of etcd. The role supports 3.5, 3.6 and 3.7.
          A change restarts etcd; one member at a time, and another minor version needs the playbook etcd_upgrade.
        type: str
        default: 3.6.18
      etcd_source:
        description: Source of the binaries, an archive (V(urls)), a directory (V(local)) or V(packages).
        type: str
        default: urls
        choices: [urls, local, packages]
      etcd_source_dir:
        description: Directory with etcd, etcdctl and etcdutl in C(etcd-vVERSION). Required with O(etcd_source=local).
          A change affects only what a playbook does.
        type: str
        default: ""
      etcd_source_remote:
        description: Whether O(etcd_source_dir) is on the hosts instead of the controller.
        type: bool
        default: false
      etcd_archive_checksum:
        description: >-
          Checksum of the archive, as C(sha256:DIGEST) or C(sha256:URL). If empty, the checksum that the role pins, or
          else the file SHA256SUMS next to the archive. A change affects only what a playbook does.
        type: str
        default: ""
      etcd_packages:
        description: Names for O(etcd_source=packages). If empty, etcd-server and etcd-client with apt, otherwise etcd.
          A change applies only to a host without the package.
        type: list
        default: []
        elements: str
      etcd_bin_dir:
        description: Directory of the binaries, unless they come from packages.
          A change restarts etcd; one member at a time.
        type: path
        default: /usr/local/bin
      etcd_data_dir:
        description: Data directory of the member.
          A change is refused, because the data would stay behind; remove the member, and let it join again.
        type: path
        default: /var/lib/etcd
      etcd_wal_dir:
        description: Directory for a write-ahead log on a separate disk. If empty, the WAL is in O(etcd_data_dir).
          A change is refused, because the data would stay behind; remove the member, and let it join again.
        type: str
        default: ""
      etcd_ca_dir:
        description: Directory of the CA certificate and the cluster ID on the controller.
          A change affects only what a playbook does.
        type: str
        default: "{{ inventory_dir }}/.etcd-ca/{{ etcd_cluster_name }}"
      etcd_ca_host:
        description: Host that stores the CA key, either the controller or an inventory host that is not a member.
          A change affects only what a playbook does.
        type: str
        default: localhost
      etcd_ca_key_dir:
        description: Directory of the CA key on O(etcd_ca_host). The key grants full access to the cluster.
          A change affects only what a playbook does.
        type: str
        default: >-
          {{ etcd_ca_dir if etcd_ca_host == 'localhost' else '/etc/quorum.kube/etcd-ca/' ~ etcd_cluster_name }}
      etcd_ca_passphrase:
        description: Passphrase of the CA key. Store it in a vault. If empty, the key is not encrypted.
          A change affects only what a playbook does.
        type: str
        default: ""
        no_log: true
      etcd_secure_logging:
        description: Whether to hide the output of tasks that handle the CA key or its passphrase.
          A change affects only what a playbook does.
        type: bool
        default: true
      etcd_ca_valid_days:
        description: Lifetime of a new CA in days. A change applies only to the next CA.
        type: int
        default: 3650
      etcd_cert_valid_days:
        description: Lifetime of a new certificate in days. Only a run can renew it, so the default is that of the CA.
          A change applies only to later certificates.
        type: int
        default: 3650
      etcd_cert_renew_before_days:
        description: Remaining lifetime in days below which a run renews a certificate. A change applies in place.
        type: int
        default: 90
      etcd_cert_sans:
        description: Additional DNS names and addresses for the certificates of this member. A change applies in place.
        type: list
        default: []
        elements: str
      etcd_heartbeat_ms:
        description: Heartbeat interval in milliseconds. Use about the longest round-trip time between members.
          A change restarts etcd; one member at a time.
        type: int
        default: 100
      etcd_election_ms:
        description: Election timeout in milliseconds. Use about ten times O(etcd_heartbeat_ms).
          A change restarts etcd; one member at a time.
        type: int
        default: 1000
      etcd_quota_bytes:
        description: Database size at which the cluster becomes read-only. etcd recommends at most 8 GiB.
          A change restarts etcd; one member at a time.
        type: int
        default: 2147483648
      etcd_snapshot_count:
        description: Number of entries between two Raft snapshots. A change restarts etcd; one member at a time.
        type: int
        default: 10000
      etcd_compaction_mode:
        description: Mode of etcd's automatic compaction. kube-apiserver also compacts every five minutes.
          A change restarts etcd; one member at a time.
        type: str
        default: periodic
        choices: [periodic, revision]
      etcd_compaction_retention:
        description: History that automatic compaction retains, as a duration or a number of revisions.
          A change restarts etcd; one member at a time.
        type: str
        default: 8h
      etcd_watch_progress_seconds:
        description: Interval of progress notifications for idle watches. kube-apiserver's watch cache needs them.
          A change restarts etcd; one member at a time.
        type: int
        default: 5
      etcd_log_level:
        description: Minimum level of log messages. A change restarts etcd; one member at a time.
        type: str
        default: info
        choices: [debug, info, warn, error]
      etcd_extra_flags:
        description: "Additional flags of etcd, such as C({max-txn-ops: 256}). They override those of the role.
          A change restarts etcd; one member at a time."
        type: dict
        default: {}
      etcd_open_files:
        description: Maximum number of open files of the etcd process. A change restarts etcd; one member at a time.
        type: int
        default: 40000
      etcd_restart_seconds:
        description: Delay before systemd restarts an etcd process that has exited.
          A change restarts etcd; one member at a time.
        type: int
        default: 10
      etcd_start_timeout_seconds:
        description: Maximum time for a started member to become healthy. A change affects only what a playbook does.
        type: int
        default: 120
      etcd_upgrade_allowed:
        description: Whether a member may change its minor version. The entry point C(upgrade) sets it.
          A change affects only what a playbook does.
        type: bool
        default: false
      etcd_stacked:
        description: Whether kubeadm runs the members as static pods. Only the entry point C(backup/save) supports that.
          A change is refused, because nothing moves the data to the other kind; create a new cluster for another value.
        type: bool
        default: false
      etcd_backup_now:
        description: Whether the entry point C(backup/save) saves a snapshot even if none is due, and downloads it.
          A change affects only what a playbook does.
        type: bool
        default: true
      etcd_backup_dir:
        description: Directory of the snapshots on the members. A change applies in place.
        type: str
        default: /var/backups/etcd
      etcd_backup_keep:
        description: Number of snapshots to retain on each member. A change applies in place.
        type: int
        default: 8
      etcd_backup_min_free_percent:
        description: Share of the file system that a backup leaves free. Below 15%, the kubelet evicts pods.
          A change applies in place.
        type: int
        default: 20
      etcd_backup_schedule:
        description: Schedule of the backup timer in the format of systemd.time. If empty, the timer is disabled.
          A change applies in place.
        type: str
        default: "*-*-* 00/6:00:00"
      etcd_backup_spread_seconds:
        description: Maximum random delay of the backup timer, so that members save at different times.
          A change applies in place.
        type: int
        default: 1800
      etcd_backup_copy_dir:
        description: >-
          Directory on the controller for the playbook's snapshots, which contain all Secrets of the cluster. If empty,
          they stay on the member. A change affects only what a playbook does.
        type: str
        default: "{{ inventory_dir }}/.etcd-backup/{{ etcd_cluster_name }}"
      etcd_backup_copy_keep:
        description: Number of snapshots to retain on the controller. A change affects only what a playbook does.
        type: int
        default: 30
      etcd_restore_snapshot:
        description: Path of the snapshot on the controller. Required for a restore.
          A change affects only what a playbook does.
        type: str
        default: ""
      etcd_restore_confirm:
        description: Must be C(etcd_restore:NAME) with O(etcd_cluster_name), because a restore replaces everything in etcd.
          The playbooks pass C(kube_confirm).
          A change affects only what a playbook does.
        type: str
        default: ""
      etcd_restore_other_cluster:
        description: Whether a restore accepts a snapshot of another cluster.
          A change affects only what a playbook does.
        type: bool
        default: false
      etcd_restore_unreadable_secrets:
        description: Whether a restore accepts a snapshot whose Secrets the API servers cannot decrypt.
          A change affects only what a playbook does.
        type: bool
        default: false
      etcd_rebuild:
        description: Name of a member that is down, and gets its data from the others again. Its old data is moved aside.
          A change affects only what a playbook does.
        type: str
        default: ""
      etcd_remove:
        description: Names, peer URLs or IDs of the members to remove. The playbook C(etcd_remove) sets it.
          A change affects only what a playbook does.
        type: list
        default: []
        elements: str
      etcd_defrag_min_unused_percent:
        description: Share of unused space in a database at which the role defragments it.
          A change affects only what a playbook does.
        type: int
        default: 50
      etcd_defrag_min_bytes:
        description: Minimum space that a defragmentation must reclaim. A change affects only what a playbook does.
        type: int
        default: 16777216
      etcd_downgrade_allowed:
        description: Whether the entry point C(upgrade) may go to the previous minor version.
          A change affects only what a playbook does.
        type: bool
        default: false
  client:
    short_description: Issue the API server's client certificate for etcd
    description: The host generates the key, and also receives the CA certificate.
  uninstall:
    short_description: Uninstall etcd
    description: Moves the data aside and never deletes it. The CA and the snapshots stay.
  backup/save:
    short_description: Back up etcd
    description: Installs the timer, saves and verifies a snapshot, and runs the backups that are due.
  maintenance:
    short_description: Defragment the members
    description: Defragments one member at a time, the leader last, and clears NOSPACE alarms.
  remove/members:
    short_description: Remove members from the cluster
    description: Runs on a remaining member. Fails if the cluster would lose its quorum.
  renew:
    short_description: Renew the certificates of a member
    description: Restarts nothing, and works without a quorum.
  restore/members:
    short_description: Restore all members from a snapshot
    description: Moves the old data aside, and starts the members with the data that C(restore/check) has staged.
  restore/check:
    short_description: Check and stage a restore
    description: Tests the binaries and the snapshot, and stages the restored data. Stops nothing.
  remove/decommission:
    short_description: Decommission a removed member
    description: Stops etcd and its backups, deletes its keys, and moves its data aside.
  upgrade/members:
    short_description: Upgrade or downgrade etcd
    description: Checks the upgrade path, saves a snapshot, and updates one member at a time.
  download:
    short_description: Download the binaries for the source local
    description: Runs on the controller, and saves them in C(etcd_source_dir).
