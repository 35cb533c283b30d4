---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Required. All members of the cluster, including excluded hosts. A change applies in place. Keys: name, address,
# addresses, names.
etcd_members: []

# Name of this host in etcd_members. A change is refused, because it must name this host; leave it to the playbooks.
etcd_member_name: "{{ inventory_hostname }}"

# Name of the cluster. The cluster token and the CA directory derive from it.
etcd_cluster_name: kubernetes

# Token for the first start. Only members with the same token form a cluster. A change is refused, because only a new
# cluster reads it; create a new cluster for another value.
etcd_cluster_token: "{{ etcd_cluster_name }}"

# Whether to accept an even number of members, for example while you replace one. A change affects only what a playbook
# does.
etcd_allow_even_members: false

# Version of etcd. The role supports 3.5, 3.6 and 3.7. A change restarts etcd; one member at a time, and another minor
# version needs the playbook etcd_upgrade.
etcd_version: 3.6.18

# Source of the binaries, an archive (urls), a directory (local) or packages.
etcd_source: urls

# Directory with etcd, etcdctl and etcdutl in etcd-vVERSION. Required with etcd_source=local. A change affects only what
# a playbook does.
etcd_source_dir: ""

# Whether etcd_source_dir is on the hosts instead of the controller.
etcd_source_remote: false

# Checksum of the archive, as sha256:DIGEST or sha256:URL. If empty, the checksum that the role pins, or else the file
# SHA256SUMS next to the archive. A change affects only what a playbook does.
etcd_archive_checksum: ""

# Names for etcd_source=packages. If empty, etcd-server and etcd-client with apt, otherwise etcd. A change applies only
# to a host without the package.
etcd_packages: []

# Directory of the binaries, unless they come from packages. A change restarts etcd; one member at a time.
etcd_bin_dir: /usr/local/bin

# Data directory of the member. A change is refused, because the data would stay behind; remove the member, and let it
# join again.
etcd_data_dir: /var/lib/etcd

# Directory for a write-ahead log on a separate disk. If empty, the WAL is in etcd_data_dir. A change is refused,
# because the data would stay behind; remove the member, and let it join again.
etcd_wal_dir: ""

# Directory of the CA certificate and the cluster ID on the controller. A change affects only what a playbook does.
etcd_ca_dir: "{{ inventory_dir }}/.etcd-ca/{{ etcd_cluster_name }}"

# Host that stores the CA key, either the controller or an inventory host that is not a member. A change affects only
# what a playbook does.
etcd_ca_host: localhost

# Directory of the CA key on etcd_ca_host. The key grants full access to the cluster. A change affects only what a
# playbook does.
etcd_ca_key_dir: "{{ etcd_ca_dir if etcd_ca_host == 'localhost' else '/etc/quorum.kube/etcd-ca/' ~ etcd_cluster_name }}"

# Passphrase of the CA key. Store it in a vault. If empty, the key is not encrypted. A change affects only what a
# playbook does.
etcd_ca_passphrase: ""

# Whether to hide the output of tasks that handle the CA key or its passphrase. A change affects only what a playbook
# does.
etcd_secure_logging: true

# Lifetime of a new CA in days. A change applies only to the next CA.
etcd_ca_valid_days: 3650

# Lifetime of a new certificate in days. Only a run can renew it, so the default is that of the CA. A change applies
# only to later certificates.
etcd_cert_valid_days: 3650

# Remaining lifetime in days below which a run renews a certificate. A change applies in place.
etcd_cert_renew_before_days: 90

# Additional DNS names and addresses for the certificates of this member. A change applies in place.
etcd_cert_sans: []

# Heartbeat interval in milliseconds. Use about the longest round-trip time between members. A change restarts etcd; one
# member at a time.
etcd_heartbeat_ms: 100

# Election timeout in milliseconds. Use about ten times etcd_heartbeat_ms. A change restarts etcd; one member at a time.
etcd_election_ms: 1000

# Database size at which the cluster becomes read-only. etcd recommends at most 8 GiB. A change restarts etcd; one
# member at a time.
etcd_quota_bytes: 2147483648

# Number of entries between two Raft snapshots. A change restarts etcd; one member at a time.
etcd_snapshot_count: 10000

# Mode of etcd's automatic compaction. kube-apiserver also compacts every five minutes. A change restarts etcd; one
# member at a time. Choices: periodic, revision.
etcd_compaction_mode: periodic

# History that automatic compaction retains, as a duration or a number of revisions. A change restarts etcd; one member
# at a time.
etcd_compaction_retention: 8h

# Interval of progress notifications for idle watches. kube-apiserver's watch cache needs them. A change restarts etcd;
# one member at a time.
etcd_watch_progress_seconds: 5

# Minimum level of log messages. A change restarts etcd; one member at a time. Choices: debug, info, warn, error.
etcd_log_level: info

# Additional flags of etcd, such as {max-txn-ops: 256}. They override those of the role. A change restarts etcd; one
# member at a time.
etcd_extra_flags: {}

# Maximum number of open files of the etcd process. A change restarts etcd; one member at a time.
etcd_open_files: 40000

# Delay before systemd restarts an etcd process that has exited. A change restarts etcd; one member at a time.
etcd_restart_seconds: 10

# Maximum time for a started member to become healthy. A change affects only what a playbook does.
etcd_start_timeout_seconds: 120

# Whether a member may change its minor version. The entry point upgrade sets it. A change affects only what a playbook
# does.
etcd_upgrade_allowed: false

# Whether kubeadm runs the members as static pods. Only the entry point backup/save supports that. A change is refused,
# because nothing moves the data to the other kind; create a new cluster for another value.
etcd_stacked: false

# Whether the entry point backup/save saves a snapshot even if none is due, and downloads it. A change affects only what
# a playbook does.
etcd_backup_now: true

# Directory of the snapshots on the members. A change applies in place.
etcd_backup_dir: /var/backups/etcd

# Number of snapshots to retain on each member. A change applies in place.
etcd_backup_keep: 8

# Share of the file system that a backup leaves free. Below 15%, the kubelet evicts pods. A change applies in place.
etcd_backup_min_free_percent: 20

# Schedule of the backup timer in the format of systemd.time. If empty, the timer is disabled. A change applies in
# place.
etcd_backup_schedule: "*-*-* 00/6:00:00"

# Maximum random delay of the backup timer, so that members save at different times. A change applies in place.
etcd_backup_spread_seconds: 1800

# Directory on the controller for the playbook's snapshots, which contain all Secrets of the cluster. If empty, they
# stay on the member. A change affects only what a playbook does.
etcd_backup_copy_dir: "{{ inventory_dir }}/.etcd-backup/{{ etcd_cluster_name }}"

# Number of snapshots to retain on the controller. A change affects only what a playbook does.
etcd_backup_copy_keep: 30

# Path of the snapshot on the controller. Required for a restore. A change affects only what a playbook does.
etcd_restore_snapshot: ""

# Must be etcd_restore:NAME with etcd_cluster_name, because a restore replaces everything in etcd. The playbooks pass
# kube_confirm. A change affects only what a playbook does.
etcd_restore_confirm: ""

# Whether a restore accepts a snapshot of another cluster. A change affects only what a playbook does.
etcd_restore_other_cluster: false

# Whether a restore accepts a snapshot whose Secrets the API servers cannot decrypt. A change affects only what a
# playbook does.
etcd_restore_unreadable_secrets: false

# Name of a member that is down, and gets its data from the others again. Its old data is moved aside. A change affects
# only what a playbook does.
etcd_rebuild: ""

# Names, peer URLs or IDs of the members to remove. The playbook etcd_remove sets it. A change affects only what a
# playbook does.
etcd_remove: []

# Share of unused space in a database at which the role defragments it. A change affects only what a playbook does.
etcd_defrag_min_unused_percent: 50

# Minimum space that a defragmentation must reclaim. A change affects only what a playbook does.
etcd_defrag_min_bytes: 16777216

# Whether the entry point upgrade may go to the previous minor version. A change affects only what a playbook does.
etcd_downgrade_allowed: false
