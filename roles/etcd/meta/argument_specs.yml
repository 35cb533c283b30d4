---
argument_specs:
  main:
    short_description: A cluster of etcd that members, operators and changes come and go in
    description:
      - Makes the first members together and keeps them. Every change goes from member to member, the leader last, and stops at the first that is not in health.
      - "Certificates come from an authority of its own, whose key stays on the controller, or on a host of choice that is no member."
    options: &options
      etcd_members:
        description:
          - 'Every member of the cluster, complete even when the run is limited. "addresses" and "names" go into the member''s certificates besides.'
        type: list
        default: []
        elements: dict
        options:
          name:
            description: The member's name.
            type: str
            required: true
          address:
            description: The address under which clients and the other members reach it.
            type: str
            required: true
          addresses:
            description: Further addresses in its certificates.
            type: list
            elements: str
            default: []
          names:
            description: Further names in its certificates.
            type: list
            elements: str
            default: []
      etcd_member_name:
        description:
          - Which of them this host is.
        type: str
        default: "{{ inventory_hostname }}"
      etcd_cluster_name:
        description:
          - The cluster's name. The token of the first start and the authority's folder come from it.
        type: str
        default: kubernetes
      etcd_cluster_token:
        description:
          - 'The token of the first start: members with another one never meet.'
        type: str
        default: "{{ etcd_cluster_name }}"
      etcd_allow_even_members:
        description:
          - Lets an even number of members stand, while one is replaced for example.
        type: bool
        default: false
      etcd_version:
        description:
          - Version of the programs. 3.5, 3.6 and 3.7 are known.
        type: str
        default: 3.6.14
      etcd_source:
        description:
          - 'Where the programs come from: "urls" (an archive, with its checksum), "local" (a folder) or "packages" (of a repository that the host has).'
        type: str
        default: urls
        choices: [urls, local, packages]
      etcd_source_dir:
        description:
          - 'For "local": the folder that holds etcd-v<version>/etcd, etcdctl and etcdutl, and whether that folder is on the hosts themselves.'
        type: str
        default: ""
      etcd_source_remote:
        description:
          - 'For "local": the folder that holds etcd-v<version>/etcd, etcdctl and etcdutl, and whether that folder is on the hosts themselves.'
        type: bool
        default: false
      etcd_archive_url:
        description:
          - 'For "urls": the archive.'
          - 'Empty: the release''s own for the host''s machine.'
        type: str
        default: ""
      etcd_archive_checksum:
        description:
          - 'The archive''s checksum as "sha256:<digits>" or "sha256:<address of a list>".'
          - 'Empty: the one that this role pins for the release and the machine, else the list SHA256SUMS beside the archive.'
        type: str
        default: ""
      etcd_packages:
        description:
          - 'For "packages": their names, of which the release is installed that etcd_version says.'
          - 'Empty: etcd-server and etcd-client where packages come by apt, else etcd.'
        type: list
        default: []
        elements: str
      etcd_bin_dir:
        description:
          - 'Folders of the programs and of the data. A separate folder for the write-ahead log is for a disk of its own; empty: with the data.'
        type: path
        default: /usr/local/bin
      etcd_data_dir:
        description:
          - 'Folders of the programs and of the data. A separate folder for the write-ahead log is for a disk of its own; empty: with the data.'
        type: path
        default: /var/lib/etcd
      etcd_wal_dir:
        description:
          - 'Folders of the programs and of the data. A separate folder for the write-ahead log is for a disk of its own; empty: with the data.'
        type: str
        default: ""
      etcd_ca_dir:
        description:
          - The authority's folder on the controller, with its certificate.
        type: str
        default: "{{ inventory_dir }}/.etcd-ca/{{ etcd_cluster_name }}"
      etcd_ca_host:
        description:
          - 'The host that keeps the authority''s key: the controller, or a host of the inventory that is no member.'
        type: str
        default: localhost
      etcd_ca_key_dir:
        description:
          - The folder of the key on that host. Who can read the key can read and write everything in the cluster.
        type: str
        default: "{{ etcd_ca_dir if etcd_ca_host == 'localhost' else '/etc/quorum.kube/etcd-ca/' ~ etcd_cluster_name }}"
      etcd_ca_passphrase:
        description:
          - 'Passphrase of the authority''s key, from a vault. Empty: the key has none.'
        type: str
        default: ""
        no_log: true
      etcd_secure_logging:
        description:
          - Keeps what knows the passphrase out of the log.
        type: bool
        default: true
      etcd_ca_valid_days:
        description:
          - Days that the authority and the certificates are valid, and how many days before its end a certificate is made anew.
        type: int
        default: 3650
      etcd_cert_valid_days:
        description:
          - Days that the authority and the certificates are valid, and how many days before its end a certificate is made anew.
        type: int
        default: 365
      etcd_cert_renew_before_days:
        description:
          - Days that the authority and the certificates are valid, and how many days before its end a certificate is made anew.
        type: int
        default: 90
      etcd_cert_sans:
        description:
          - Further names and addresses under which this member is reached.
        type: list
        default: []
        elements: str
      etcd_heartbeat_ms:
        description:
          - 'Milliseconds between heartbeats, and until an election when none comes: about the longest round trip between members, and ten times that.'
        type: int
        default: 100
      etcd_election_ms:
        description:
          - 'Milliseconds between heartbeats, and until an election when none comes: about the longest round trip between members, and ten times that.'
        type: int
        default: 1000
      etcd_quota_bytes:
        description:
          - Bytes that the data may take until the cluster is read-only; more than 8 GiB is not advised.
        type: int
        default: 2147483648
      etcd_snapshot_count:
        description:
          - Entries between two snapshots of the log.
        type: int
        default: 10000
      etcd_compaction_mode:
        description:
          - What etcd compacts by itself. kube-apiserver compacts every five minutes.
        type: str
        default: periodic
        choices: [periodic, revision]
      etcd_compaction_retention:
        description:
          - What etcd compacts by itself. kube-apiserver compacts every five minutes.
        type: str
        default: 8h
      etcd_watch_progress_seconds:
        description:
          - Seconds between notifications of progress to idle watches. kube-apiserver's watch cache needs them.
        type: int
        default: 5
      etcd_log_level:
        description:
          - Least level of the log.
        type: str
        default: info
        choices: [debug, info, warn, error]
      etcd_extra_flags:
        description:
          - 'Further flags of etcd: {max-txn-ops: 256}. They win over those that this role sets.'
        type: dict
        default: {}
      etcd_open_files:
        description:
          - Limit of open files, and seconds until systemd starts a process anew that has ended.
        type: int
        default: 40000
      etcd_restart_seconds:
        description:
          - Limit of open files, and seconds until systemd starts a process anew that has ended.
        type: int
        default: 10
      etcd_start_timeout_seconds:
        description:
          - Seconds that a member has until it is in health after a start.
        type: int
        default: 120
      etcd_upgrade_allowed:
        description:
          - Whether another minor release may be installed over a member's. The playbook of upgrades sets it.
        type: bool
        default: false
      etcd_client_dir:
        description:
          - 'The folder of the API server''s client files, for the entry point "client".'
        type: path
        default: /etc/kubernetes/etcd
      etcd_backup_dir:
        description:
          - Where snapshots lie on the members, and how many of them stay. A run of the playbook or of the timer removes older ones.
        type: str
        default: /var/backups/etcd
      etcd_backup_keep:
        description:
          - Where snapshots lie on the members, and how many of them stay. A run of the playbook or of the timer removes older ones.
        type: int
        default: 8
      etcd_backup_schedule:
        description:
          - 'When each member takes a snapshot by itself (systemd.time), and within how many seconds the members spread. Empty: no timer.'
        type: str
        default: "*-*-* 00/6:00:00"
      etcd_backup_spread_seconds:
        description:
          - 'When each member takes a snapshot by itself (systemd.time), and within how many seconds the members spread. Empty: no timer.'
        type: int
        default: 1800
      etcd_backup_copy_dir:
        description:
          - 'Where the playbook copies its snapshot to on the controller, and how many stay there. Empty: no copy. It holds every secret of the cluster.'
        type: str
        default: "{{ inventory_dir }}/.etcd-backup/{{ etcd_cluster_name }}"
      etcd_backup_copy_keep:
        description:
          - 'Where the playbook copies its snapshot to on the controller, and how many stay there. Empty: no copy. It holds every secret of the cluster.'
        type: int
        default: 30
      etcd_restore_snapshot:
        description:
          - 'The snapshot to restore, on the controller, and the cluster''s name once more: a restore replaces all that is in etcd.'
        type: str
        default: ""
      etcd_restore_confirm:
        description:
          - 'The snapshot to restore, on the controller, and the cluster''s name once more: a restore replaces all that is in etcd.'
        type: str
        default: ""
      etcd_restore_other_cluster:
        description:
          - Lets a snapshot of another cluster be restored.
        type: bool
        default: false
      etcd_remove:
        description:
          - Members to take out of the cluster, by name, peer URL or identity. The playbook of removals sets it.
        type: list
        default: []
        elements: str
      etcd_defrag_min_unused_percent:
        description:
          - Per cent of a member's file that is not in use from which on it is defragmented, and the bytes that this must give back.
        type: int
        default: 50
      etcd_defrag_min_bytes:
        description:
          - Per cent of a member's file that is not in use from which on it is defragmented, and the bytes that this must give back.
        type: int
        default: 16777216
      etcd_downgrade_allowed:
        description:
          - Lets an upgrade go to the line of releases before. etcd's own tools do it one member at a time, as an upgrade.
        type: bool
        default: false
  client:
    short_description: The files with which the host's API server reaches etcd
    description:
      - Gives the host the authority's certificate, and a client certificate for a key that it makes itself.
    options: *options
  uninstall:
    short_description: Stop the host's member and put the host back to what it was before
    description:
      - The data is moved aside and never deleted. The authority on the controller stays.
    options: *options
  backup:
    short_description: A snapshot that is known to restore
    description:
      - Saves a snapshot of a member in health, restores it into a throw-away member, counts its keys, and keeps the newest. A timer does the same.
    options: *options
  maintenance:
    short_description: Members with room, and no alarm
    description:
      - Defragments members one at a time, the leader last. Heals a cluster that is read-only because it was full.
    options: *options
  remove:
    short_description: Members that leave
    description:
      - Takes members out of the cluster, dead or alive, as long as its quorum stays. Runs on a host that stays.
    options: *options
  restore:
    short_description: Members with the data of a snapshot
    description:
      - Puts the data that restore_check has laid ready into place, on all members at once. Old data is moved aside.
    options: *options
  restore_check:
    short_description: A restore that is known to work before anything stops
    description:
      - Tries the programs and the snapshot on every member, and lays the restored data ready.
    options: *options
  decommission:
    short_description: A host that is a member no more
    description:
      - Stops etcd and moves its data aside.
    options: *options
  start_api_servers:
    short_description: The control plane after a restore
    description:
      - Puts back the manifests that stop_api_servers has taken away.
    options: *options
  status:
    short_description: How the members are
    description:
      - Asks the cluster, and reads how long the host's certificates are valid.
    options: *options
  stop_api_servers:
    short_description: No API server during a restore
    description:
      - Takes the manifests of the control plane's static pods away and waits until the API server is gone.
    options: *options
  upgrade:
    short_description: Another release on every member
    description:
      - Goes by etcd's rules for the way between releases, takes a snapshot first, and changes one member at a time.
    options: *options
