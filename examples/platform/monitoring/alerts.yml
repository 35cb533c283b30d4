---
# Alerts for what the playbook status checks. `guide` is a page in the docs of quorum.kube.
groups:
  - name: quorum-kube
    rules:
      - alert: EtcdMemberDown
        expr: up{job="etcd"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "etcd on {{ $labels.host }} does not respond."
          guide: etcd.md

      - alert: EtcdQuorumLost
        expr: (sum(etcd_server_has_leader{job="etcd"}) or vector(0)) <= count(up{job="etcd"}) / 2
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No majority of the etcd members has a leader."
          guide: etcd.md

      - alert: EtcdDatabaseAlmostFull
        expr: etcd_mvcc_db_total_size_in_bytes / etcd_server_quota_backend_bytes > 0.85
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "etcd on {{ $labels.host }} uses more than 85% of its quota."
          guide: etcd.md

      - alert: ControlPlaneComponentDown
        expr: up{job=~"apiserver|kube-controller-manager|kube-scheduler"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} does not respond."
          guide: guides/troubleshooting.md

      - alert: ControlPlaneWithoutLeader
        expr: max by (job) (leader_election_master_status{job=~"kube-controller-manager|kube-scheduler"}) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No {{ $labels.job }} is the leader."
          guide: guides/troubleshooting.md

      - alert: VipNotHeld
        expr: sum(quorum_kube_vip_held) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No host holds the VIP."
          guide: endpoint.md

      - alert: VipHeldTwice
        expr: sum(quorum_kube_vip_held) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Several hosts hold the VIP."
          guide: endpoint.md

      - alert: LoadBalancerWithoutApiServer
        expr: haproxy_backend_active_servers{proxy="kube_api"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "haproxy on {{ $labels.host }} has no ready API server."
          guide: endpoint.md

      - alert: TargetDown
        expr: up{job=~"haproxy|hosts|kube-proxy"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The target {{ $labels.job }} on {{ $labels.host }} does not respond."
          guide: guides/troubleshooting.md

      - alert: CertificateExpiresSoon
        expr: quorum_kube_certificate_expiration_timestamp_seconds - time() < 14 * 86400
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.path }} on {{ $labels.host }} expires within 14 days."
          guide: certificates.md

      - alert: EtcdBackupFailing
        expr: quorum_kube_etcd_backup_failing == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The etcd snapshots on {{ $labels.host }} fail or are overdue."
          guide: backup.md

      - alert: RepositoryBackupFailing
        expr: quorum_kube_repository_backup_failing == 1 or quorum_kube_volume_backup_failing == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The backups from {{ $labels.host }} to the repository fail or are overdue."
          guide: backup.md

      - alert: RepositoryBackupTooOld
        expr: time() - max(quorum_kube_repository_backup_success_timestamp_seconds) > 26 * 3600
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The newest backup in the repository is older than 26 hours."
          guide: backup.md

      - alert: HostMetricsStale
        expr: up{job="hosts"} == 1 unless time() - quorum_kube_collection_timestamp_seconds < 600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} has stopped reading its certificates and backups."
          guide: monitoring.md
