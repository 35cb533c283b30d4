---
- name: Get the etcd state of the host
  quorum.kube.internal.etcd_host_info:
    version: "{{ etcd_version }}"
    members: "{{ etcd_members }}"
    member_name: "{{ etcd_member_name }}"
    allow_even_members: "{{ etcd_allow_even_members }}"
    upgrade_allowed: "{{ etcd_upgrade_allowed }}"
    rebuild: "{{ etcd_rebuild == etcd_member_name }}"
    ca_cert: "{{ lookup('ansible.builtin.file', __etcd_ca_cert) if __etcd_ca_cert is exists else '' }}"
    bin_dir: "{{ __etcd_bin_dir }}"
    data_dir: "{{ etcd_data_dir }}"
    wal_dir: "{{ __etcd_wal_dir }}"
    source:
      kind: "{{ etcd_source }}"
      directory: "{{ etcd_source_dir }}"
      packages: "{{ etcd_packages }}"
    settings:
      heartbeat_ms: "{{ etcd_heartbeat_ms }}"
      election_ms: "{{ etcd_election_ms }}"
      quota_bytes: "{{ etcd_quota_bytes }}"
      snapshot_count: "{{ etcd_snapshot_count }}"
      compaction_mode: "{{ etcd_compaction_mode }}"
      compaction_retention: "{{ etcd_compaction_retention }}"
      watch_progress_seconds: "{{ etcd_watch_progress_seconds }}"
      log_level: "{{ etcd_log_level }}"
      extra_flags: "{{ etcd_extra_flags }}"
  register: __etcd_host
