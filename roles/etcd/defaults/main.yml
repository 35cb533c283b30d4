---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Every member of the cluster, complete even when the run is limited. "addresses" and "names" go into the member's
# certificates besides. Keys: name, address, addresses, names.
etcd_members: []

# Which of them this host is.
etcd_member_name: "{{ inventory_hostname }}"

# The cluster's name. The token of the first start and the authority's folder come from it.
etcd_cluster_name: kubernetes

# The token of the first start: members with another one never meet.
etcd_cluster_token: "{{ etcd_cluster_name }}"

# Lets an even number of members stand, while one is replaced for example.
etcd_allow_even_members: false

# Version of the programs. 3.5, 3.6 and 3.7 are known.
etcd_version: 3.6.14

# Where the programs come from: "urls" (an archive, with its checksum), "local" (a folder) or "packages" (of a
# repository that the host has).
etcd_source: urls

# For "local": the folder that holds etcd-v<version>/etcd, etcdctl and etcdutl, and whether that folder is on the hosts
# themselves.
etcd_source_dir: ""

# For "local": the folder that holds etcd-v<version>/etcd, etcdctl and etcdutl, and whether that folder is on the hosts
# themselves.
etcd_source_remote: false

# For "urls": the archive. Empty: the release's own for the host's machine.
etcd_archive_url: ""

# The archive's checksum as "sha256:<digits>" or "sha256:<address of a list>". Empty: the one that this role pins for
# the release and the machine, else the list SHA256SUMS beside the archive.
etcd_archive_checksum: ""

# For "packages": their names, of which the release is installed that etcd_version says. Empty: etcd-server and
# etcd-client where packages come by apt, else etcd.
etcd_packages: []

# Folders of the programs and of the data. A separate folder for the write-ahead log is for a disk of its own; empty:
# with the data.
etcd_bin_dir: /usr/local/bin

# Folders of the programs and of the data. A separate folder for the write-ahead log is for a disk of its own; empty:
# with the data.
etcd_data_dir: /var/lib/etcd

# Folders of the programs and of the data. A separate folder for the write-ahead log is for a disk of its own; empty:
# with the data.
etcd_wal_dir: ""

# The authority's folder on the controller, with its certificate.
etcd_ca_dir: "{{ inventory_dir }}/.etcd-ca/{{ etcd_cluster_name }}"

# The host that keeps the authority's key: the controller, or a host of the inventory that is no member.
etcd_ca_host: localhost

# The folder of the key on that host. Who can read the key can read and write everything in the cluster.
etcd_ca_key_dir: "{{ etcd_ca_dir if etcd_ca_host == 'localhost' else '/etc/quorum.kube/etcd-ca/' ~ etcd_cluster_name }}"

# Passphrase of the authority's key, from a vault. Empty: the key has none.
etcd_ca_passphrase: ""

# Keeps what knows the passphrase out of the log.
etcd_secure_logging: true

# Days that the authority and the certificates are valid, and how many days before its end a certificate is made anew.
etcd_ca_valid_days: 3650

# Days that the authority and the certificates are valid, and how many days before its end a certificate is made anew.
etcd_cert_valid_days: 365

# Days that the authority and the certificates are valid, and how many days before its end a certificate is made anew.
etcd_cert_renew_before_days: 90

# Further names and addresses under which this member is reached.
etcd_cert_sans: []

# Milliseconds between heartbeats, and until an election when none comes: about the longest round trip between members,
# and ten times that.
etcd_heartbeat_ms: 100

# Milliseconds between heartbeats, and until an election when none comes: about the longest round trip between members,
# and ten times that.
etcd_election_ms: 1000

# Bytes that the data may take until the cluster is read-only; more than 8 GiB is not advised.
etcd_quota_bytes: 2147483648

# Entries between two snapshots of the log.
etcd_snapshot_count: 10000

# What etcd compacts by itself. kube-apiserver compacts every five minutes. Choices: periodic, revision.
etcd_compaction_mode: periodic

# What etcd compacts by itself. kube-apiserver compacts every five minutes.
etcd_compaction_retention: 8h

# Seconds between notifications of progress to idle watches. kube-apiserver's watch cache needs them.
etcd_watch_progress_seconds: 5

# Least level of the log. Choices: debug, info, warn, error.
etcd_log_level: info

# Further flags of etcd: {max-txn-ops: 256}. They win over those that this role sets.
etcd_extra_flags: {}

# Limit of open files, and seconds until systemd starts a process anew that has ended.
etcd_open_files: 40000

# Limit of open files, and seconds until systemd starts a process anew that has ended.
etcd_restart_seconds: 10

# Seconds that a member has until it is in health after a start.
etcd_start_timeout_seconds: 120

# Whether another minor release may be installed over a member's. The playbook of upgrades sets it.
etcd_upgrade_allowed: false

# The folder of the API server's client files, for the entry point "client".
etcd_client_dir: /etc/kubernetes/etcd

# Where snapshots lie on the members, and how many of them stay. A run of the playbook or of the timer removes older
# ones.
etcd_backup_dir: /var/backups/etcd

# Where snapshots lie on the members, and how many of them stay. A run of the playbook or of the timer removes older
# ones.
etcd_backup_keep: 8

# When each member takes a snapshot by itself (systemd.time), and within how many seconds the members spread. Empty: no
# timer.
etcd_backup_schedule: "*-*-* 00/6:00:00"

# When each member takes a snapshot by itself (systemd.time), and within how many seconds the members spread. Empty: no
# timer.
etcd_backup_spread_seconds: 1800

# Where the playbook copies its snapshot to on the controller, and how many stay there. Empty: no copy. It holds every
# secret of the cluster.
etcd_backup_copy_dir: "{{ inventory_dir }}/.etcd-backup/{{ etcd_cluster_name }}"

# Where the playbook copies its snapshot to on the controller, and how many stay there. Empty: no copy. It holds every
# secret of the cluster.
etcd_backup_copy_keep: 30

# The snapshot to restore, on the controller, and the cluster's name once more: a restore replaces all that is in etcd.
etcd_restore_snapshot: ""

# The snapshot to restore, on the controller, and the cluster's name once more: a restore replaces all that is in etcd.
etcd_restore_confirm: ""

# Lets a snapshot of another cluster be restored.
etcd_restore_other_cluster: false

# Members to take out of the cluster, by name, peer URL or identity. The playbook of removals sets it.
etcd_remove: []

# Per cent of a member's file that is not in use from which on it is defragmented, and the bytes that this must give
# back.
etcd_defrag_min_unused_percent: 50

# Per cent of a member's file that is not in use from which on it is defragmented, and the bytes that this must give
# back.
etcd_defrag_min_bytes: 16777216

# Lets an upgrade go to the line of releases before. etcd's own tools do it one member at a time, as an upgrade.
etcd_downgrade_allowed: false
