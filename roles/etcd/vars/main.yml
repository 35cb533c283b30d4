---
__etcd_unit: /etc/systemd/system/etcd.service
__etcd_unit_staged: /etc/etcd/etcd.service
__etcd_config_dir: /etc/etcd
__etcd_initial: /etc/etcd/initial.env
__etcd_pki_dir: /etc/etcd/pki
__etcd_ca_certificate: "{{ etcd_ca_dir }}/ca.crt"
__etcd_ca_key: "{{ etcd_ca_key_dir }}/ca.key"
__etcd_ca_key_text: "{{ __etcd_ca_key_read.content | default('') | b64decode }}"
__etcd_ca_key_place: "{{ '' if etcd_ca_host == 'localhost' else etcd_ca_host ~ ':' }}{{ __etcd_ca_key }}"
__etcd_made: ca
__etcd_made_key: "{{ etcd_ca_key_dir }}/{{ __etcd_made }}.key"
__etcd_next_certificate: "{{ etcd_ca_dir }}/next.crt"
__etcd_next_key: "{{ etcd_ca_key_dir }}/next.key"
__etcd_record: "{{ etcd_ca_dir }}/cluster-id"
__etcd_recorded: "{{ lookup('ansible.builtin.file', __etcd_record) | trim if __etcd_record is exists else '' }}"
__etcd_programs: [etcd, etcdctl, etcdutl]
__etcd_machines: {x86_64: amd64, aarch64: arm64, ppc64le: ppc64le, s390x: s390x}
__etcd_folder: "etcd-v{{ etcd_version }}-linux-{{ __etcd_machines[__etcd_host.machine] | default(__etcd_host.machine) }}"
__etcd_installed: "{{ __etcd_host.programs == dict(__etcd_programs | product([etcd_version])) }}"
__etcd_program_dir: "{{ '/usr/bin' if etcd_source == 'packages' else etcd_bin_dir }}"
__etcd_packages: "{{ etcd_packages or (['etcd-server', 'etcd-client'] if __etcd_host.apt else ['etcd']) }}"
__etcd_package_releases: "{{ __etcd_packages | product(['=' ~ etcd_version ~ '-*' if __etcd_host.apt else '-' ~ etcd_version]) | map('join') }}"
__etcd_package_record: /var/lib/quorum.kube/etcd.installed

# By what uninstall knows a host of this role's.
__etcd_own_traces: ["{{ __etcd_pki_dir }}", "{{ __etcd_package_record }}", "{{ __etcd_unit }}", "{{ __etcd_initial }}"]

# Where the release lies to be installed from: an archive, or a folder.
__etcd_on_host: "{{ etcd_source == 'local' and etcd_source_remote | bool }}"
__etcd_brought: /var/lib/quorum.kube/etcd-release
__etcd_release: >-
  {{ etcd_source_dir if __etcd_on_host else __etcd_brought }}/{{ __etcd_folder ~ '.tar.gz' if etcd_source == 'urls' else 'etcd-v' ~ etcd_version }}
__etcd_archive: "{{ etcd_archive_url | default('https://github.com/etcd-io/etcd/releases/download/v' ~ etcd_version ~ '/' ~ __etcd_folder ~ '.tar.gz', true) }}"

# SHA-256 of archives that etcd's project has published. The list beside an archive only tells a damaged download; a pin tells a forged one, too.
__etcd_pins:
  etcd-v3.5.33-linux-amd64: 5025b5b24d81a9616b6e284ccd439b9a3df055ef8fdcdc142af3ec8f6a3b3c95
  etcd-v3.6.14-linux-amd64: ffe840ff9295808e88cce2794a18a5ac87f12a5203c8314d0bf6aa119b41bac5
__etcd_checksum: "sha256:{{ __etcd_pins[__etcd_folder] | default(__etcd_archive | dirname ~ '/SHA256SUMS') }}"

# What speaks against a member on this host, before anything has changed.
__etcd_problems: >-
  {{ etcd_members | quorum.kube.etcd_problems(etcd_member_name, etcd_version, etcd_allow_even_members | bool, etcd_extra_flags)
  + __etcd_host.obstacles | map('regex_replace', '^', inventory_hostname ~ ': ') + __etcd_no_source + __etcd_no_authority }}
__etcd_no_source: >-
  {{ ["etcd_source_dir: '' (expected the folder that holds etcd-v" ~ etcd_version ~ ", because etcd_source is local)"]
  if etcd_source == 'local' and not etcd_source_dir else [] }}
__etcd_no_authority: >-
  {{ __etcd_ca_host_problems or __etcd_ca_key_text | quorum.kube.etcd_ca_key_problems(
     etcd_ca_passphrase, __etcd_ca_key_place, __etcd_ca_certificate, __etcd_ca_key_read.msg | default('')) }}
__etcd_ca_host_problems: >-
  {{ etcd_members | quorum.kube.etcd_ca_host_problems(
     etcd_ca_host, hostvars[etcd_ca_host].ansible_host | default('') if etcd_ca_host in groups.all else '', groups.all) }}

# etcd makes its log beside itself and renames it, so the folder around it must be its own.
__etcd_wal: "{{ etcd_wal_dir ~ '/wal' if etcd_wal_dir else '' }}"
__etcd_own: "{{ etcd_members | selectattr('name', 'equalto', etcd_member_name) | first }}"
__etcd_ask:
  members: "{{ etcd_members | map('dict2items') | map('selectattr', 'key', 'in', ['name', 'address']) | map('items2dict') }}"
  own: "{{ etcd_member_name }}"
__etcd_client_urls: "{{ etcd_members | quorum.kube.etcd_urls('client') }}"
__etcd_peer_urls: "{{ etcd_members | quorum.kube.etcd_urls('peer') }}"
__etcd_initial_cluster: "{{ __etcd_peer_urls.items() | map('join', '=') | join(',') }}"

__etcd_settings:
  pki_dir: "{{ __etcd_pki_dir }}"
  data_dir: "{{ etcd_data_dir }}"
  wal_dir: "{{ __etcd_wal }}"
  heartbeat_ms: "{{ etcd_heartbeat_ms }}"
  election_ms: "{{ etcd_election_ms }}"
  quota_bytes: "{{ etcd_quota_bytes }}"
  snapshot_count: "{{ etcd_snapshot_count }}"
  compaction_mode: "{{ etcd_compaction_mode }}"
  compaction_retention: "{{ etcd_compaction_retention }}"
  watch_progress_seconds: "{{ etcd_watch_progress_seconds }}"
  log_level: "{{ etcd_log_level }}"
  extra_flags: "{{ etcd_extra_flags }}"
__etcd_flags: "{{ __etcd_own | quorum.kube.etcd_flags(__etcd_settings, etcd_version) }}"
__etcd_flags_text: "{{ __etcd_flags | map('quote') | join(' ') }}"

# What etcd reads when it starts. Its certificates are not among them: it reads those anew for every connection.
__etcd_read_at_start:
  - "{{ __etcd_unit }}"
  - "{{ __etcd_program_dir }}/etcd"
  - "{{ __etcd_pki_dir }}/ca.crt"

# What this host is to the cluster that answers or is on record, and what is done about it.
__etcd_starts: "{{ __etcd_cluster.standing in ['new', 'joining'] }}"
__etcd_learner: "{{ __etcd_peer_urls[etcd_member_name] in __etcd_cluster.members | selectattr('learner') | map(attribute='peer_urls') | flatten }}"
__etcd_leads: "{{ __etcd_cluster.leader == etcd_member_name }}"
__etcd_why:
  unknown: >-
    cluster {{ __etcd_recorded }} is on record in {{ __etcd_record }}, none of its members answers, and this host has no data;
    start the members, restore a snapshot, or remove that file when the cluster is gone for good:
    {{ __etcd_cluster.unanswered | join('; ') }}

__etcd_backup_program: /usr/local/lib/quorum.kube/etcd_backup.py
__etcd_backup_settings: /etc/etcd/backup.json
__etcd_backup: ["/usr/bin/python3", "{{ __etcd_backup_program }}"]
__etcd_backup_values:
  cluster: "{{ etcd_cluster_name }}"
  programs: "{{ __etcd_program_dir }}"
  endpoints: "{{ ([__etcd_client_urls[etcd_member_name]] + __etcd_client_urls.values() | list) | unique }}"
  ca: "{{ __etcd_pki_dir }}/ca.crt"
  certificate: "{{ __etcd_pki_dir }}/backup.crt"
  key: "{{ __etcd_pki_dir }}/backup.key"
  folder: "{{ etcd_backup_dir }}"
  keep: "{{ etcd_backup_keep | int }}"
__etcd_backup_unit: /etc/systemd/system/etcd-backup.service
__etcd_backup_timer: /etc/systemd/system/etcd-backup.timer
__etcd_snapshot_saved: "{{ __etcd_saved.stdout | from_json }}"
__etcd_snapshot_names: "{{ [__etcd_snapshot_saved.path, __etcd_snapshot_saved.path ~ '.json'] }}"

# A restored member lies here until all are ready, and what it replaces is kept beside it.
__etcd_restoring: ".restoring"
# What speaks against a restore on this host.
__etcd_restore_told: "{{ __etcd_tried.stdout | default('{}', true) | from_json }}"
__etcd_restore_problems: >-
  {{ ([(__etcd_tools.stdout | from_json).error] if __etcd_tools.rc else [])
  + __etcd_mounts.results | selectattr('rc', 'defined') | selectattr('rc', 'equalto', 0) | map(attribute='item')
  | map('regex_replace', '$', ': it is a mount point, which cannot be moved aside (expected a folder below one)')
  + __etcd_restore_told | quorum.kube.etcd_restore_problems(etcd_members, etcd_cluster_name, etcd_restore_other_cluster | bool) }}

__etcd_running: "{{ dict(__etcd_before.members | map(attribute='name') | zip(__etcd_before.members | map(attribute='status.version', default=''))) }}"
__etcd_plan: "{{ __etcd_running | quorum.kube.etcd_upgrade_plan(etcd_version, __etcd_announced) }}"
__etcd_announced: "{{ __etcd_before.members | map(attribute='status.downgrade', default='') | max }}"
__etcd_why_no_downgrade: >-
  etcd_version: {{ etcd_version }} is a line below {{ __etcd_running.values() | unique | join(', ') }}
  (expected a newer release, or etcd_downgrade_allowed: true)

__etcd_restore_file: "{{ etcd_backup_dir }}/.restore.db"
__etcd_restore_command:
  - "{{ __etcd_program_dir }}/etcdutl"
  - snapshot
  - restore
  - "{{ __etcd_restore_file }}"
  - "--name={{ etcd_member_name }}"
  - "--initial-cluster={{ __etcd_initial_cluster }}"
  - "--initial-cluster-token={{ __etcd_restore_token }}"
  - "--initial-advertise-peer-urls={{ __etcd_peer_urls[etcd_member_name] }}"
  - "--data-dir={{ etcd_data_dir }}{{ __etcd_restoring }}"
  - "--wal-dir={{ etcd_wal_dir ~ __etcd_restoring ~ '/wal' if etcd_wal_dir else etcd_data_dir ~ __etcd_restoring ~ '/member/wal' }}"
  - --bump-revision=1000000000
  - --mark-compacted
__etcd_manifests_aside: /etc/kubernetes/quorum.kube.stopped

# What status.yml leaves for the table: the days until the first of the host's certificates ends.
__etcd_ends: >-
  {{ __etcd_certificates.results | map(attribute='content') | map('ansible.builtin.b64decode')
  | map('community.crypto.x509_certificate_info') | map(attribute='not_after') | min }}
__etcd_days: "{{ ((__etcd_ends | ansible.builtin.to_datetime('%Y%m%d%H%M%SZ')) - now(utc=true).replace(tzinfo=none)).days }}"
