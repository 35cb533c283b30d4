---
# promtool test rules alerts_test.yml
# Each cluster is healthy in its first minute, and fails in the second. The alert fires after its `for`, not earlier.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="etcd",host="m1"}', values: 1 0x20}
    alert_rule_test:
      - {alertname: EtcdMemberDown, eval_time: 1m, exp_alerts: []}
      - alertname: EtcdMemberDown
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: etcd, host: m1, severity: warning}
            exp_annotations: {summary: "etcd on m1 does not respond.", guide: etcd.md}

  - interval: 1m
    input_series:
      - {series: 'up{job="etcd",host="m1"}', values: 1x20}
      - {series: 'up{job="etcd",host="m2"}', values: 1 0x20}
      - {series: 'up{job="etcd",host="m3"}', values: 0x20}
      - {series: 'etcd_server_has_leader{job="etcd",host="m1"}', values: 1x20}
      - {series: 'etcd_server_has_leader{job="etcd",host="m2"}', values: 1 stale}
    alert_rule_test:
      - {alertname: EtcdQuorumLost, eval_time: 1m, exp_alerts: []}
      - alertname: EtcdQuorumLost
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "No majority of the etcd members has a leader.", guide: etcd.md}

  - interval: 1m
    input_series:
      - {series: 'etcd_mvcc_db_total_size_in_bytes{host="m1"}', values: 85 86x20}
      - {series: 'etcd_server_quota_backend_bytes{host="m1"}', values: 100x20}
    alert_rule_test:
      - {alertname: EtcdDatabaseAlmostFull, eval_time: 5m, exp_alerts: []}
      - alertname: EtcdDatabaseAlmostFull
        eval_time: 6m
        exp_alerts:
          - exp_labels: {host: m1, severity: warning}
            exp_annotations: {summary: "etcd on m1 uses more than 85% of its quota.", guide: etcd.md}

  - interval: 1m
    input_series:
      - {series: 'up{job="apiserver",host="m1"}', values: 1 0x20}
    alert_rule_test:
      - {alertname: ControlPlaneComponentDown, eval_time: 5m, exp_alerts: []}
      - alertname: ControlPlaneComponentDown
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: apiserver, host: m1, severity: warning}
            exp_annotations: {summary: "apiserver on m1 does not respond.", guide: guides/troubleshooting.md}

  - interval: 1m
    input_series:
      - {series: 'leader_election_master_status{job="kube-scheduler",host="m1"}', values: 1 0x20}
      - {series: 'leader_election_master_status{job="kube-scheduler",host="m2"}', values: 0x20}
    alert_rule_test:
      - {alertname: ControlPlaneWithoutLeader, eval_time: 2m, exp_alerts: []}
      - alertname: ControlPlaneWithoutLeader
        eval_time: 3m
        exp_alerts:
          - exp_labels: {job: kube-scheduler, severity: critical}
            exp_annotations: {summary: "No kube-scheduler is the leader.", guide: guides/troubleshooting.md}

  - interval: 1m
    input_series:
      - {series: 'quorum_kube_vip_held{host="m1"}', values: 1 0x20}
      - {series: 'quorum_kube_vip_held{host="m2"}', values: 0x20}
    alert_rule_test:
      - {alertname: VipNotHeld, eval_time: 1m, exp_alerts: []}
      - alertname: VipNotHeld
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "No host holds the VIP.", guide: endpoint.md}

  - interval: 1m
    input_series:
      - {series: 'quorum_kube_vip_held{host="m1"}', values: 1x20}
      - {series: 'quorum_kube_vip_held{host="m2"}', values: 0 1x20}
    alert_rule_test:
      - {alertname: VipHeldTwice, eval_time: 1m, exp_alerts: []}
      - alertname: VipHeldTwice
        eval_time: 2m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "Several hosts hold the VIP.", guide: endpoint.md}

  - interval: 1m
    input_series:
      - {series: 'haproxy_backend_active_servers{proxy="kube_api",host="m1"}', values: 1 0x20}
    alert_rule_test:
      - {alertname: LoadBalancerWithoutApiServer, eval_time: 1m, exp_alerts: []}
      - alertname: LoadBalancerWithoutApiServer
        eval_time: 2m
        exp_alerts:
          - exp_labels: {proxy: kube_api, host: m1, severity: critical}
            exp_annotations: {summary: "haproxy on m1 has no ready API server.", guide: endpoint.md}

  - interval: 1m
    input_series:
      - {series: 'up{job="hosts",host="m1"}', values: 1 0x20}
    alert_rule_test:
      - {alertname: TargetDown, eval_time: 5m, exp_alerts: []}
      - alertname: TargetDown
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: hosts, host: m1, severity: warning}
            exp_annotations: {summary: "The target hosts on m1 does not respond.", guide: guides/troubleshooting.md}

  - interval: 1m
    input_series:
      - {series: 'quorum_kube_certificate_expiration_timestamp_seconds{host="m1",path="/a.crt"}', values: 1209630x20}
    alert_rule_test:
      - {alertname: CertificateExpiresSoon, eval_time: 5m, exp_alerts: []}
      - alertname: CertificateExpiresSoon
        eval_time: 6m
        exp_alerts:
          - exp_labels: {host: m1, path: /a.crt, severity: critical}
            exp_annotations: {summary: "/a.crt on m1 expires within 14 days.", guide: certificates.md}

  - interval: 1m
    input_series:
      - {series: 'quorum_kube_etcd_backup_failing{host="m1"}', values: 0 1x20}
    alert_rule_test:
      - {alertname: EtcdBackupFailing, eval_time: 15m, exp_alerts: []}
      - alertname: EtcdBackupFailing
        eval_time: 16m
        exp_alerts:
          - exp_labels: {host: m1, severity: warning}
            exp_annotations: {summary: "The etcd snapshots on m1 fail or are overdue.", guide: backup.md}

  # One alert for each host, whether the backup of the cluster fails, that of its volumes, or both.
  - interval: 1m
    input_series:
      - {series: 'quorum_kube_repository_backup_failing{host="m1"}', values: 0 1x20}
      - {series: 'quorum_kube_volume_backup_failing{host="m1"}', values: 0 1x20}
      - {series: 'quorum_kube_repository_backup_failing{host="m2"}', values: 0x21}
      - {series: 'quorum_kube_volume_backup_failing{host="m2"}', values: 0 1x20}
      - {series: 'quorum_kube_repository_backup_failing{host="m3"}', values: 0 1x20}
      - {series: 'quorum_kube_volume_backup_failing{host="n1"}', values: 0x21}
    alert_rule_test:
      - {alertname: RepositoryBackupFailing, eval_time: 15m, exp_alerts: []}
      - alertname: RepositoryBackupFailing
        eval_time: 16m
        exp_alerts:
          - exp_labels: {host: m1, severity: warning}
            exp_annotations: {summary: "The backups from m1 to the repository fail or are overdue.", guide: backup.md}
          - exp_labels: {host: m2, severity: warning}
            exp_annotations: {summary: "The backups from m2 to the repository fail or are overdue.", guide: backup.md}
          - exp_labels: {host: m3, severity: warning}
            exp_annotations: {summary: "The backups from m3 to the repository fail or are overdue.", guide: backup.md}

  - interval: 1m
    input_series:
      - {series: 'quorum_kube_repository_backup_success_timestamp_seconds{host="m1"}', values: -93570x20}
      - {series: 'quorum_kube_repository_backup_success_timestamp_seconds{host="m2"}', values: -999999x20}
    alert_rule_test:
      - {alertname: RepositoryBackupTooOld, eval_time: 5m, exp_alerts: []}
      - alertname: RepositoryBackupTooOld
        eval_time: 6m
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "The newest backup in the repository is older than 26 hours.", guide: backup.md}

  - interval: 1m
    input_series:
      - {series: 'up{job="hosts",host="m1"}', values: 1x20}
      - {series: 'quorum_kube_collection_timestamp_seconds{job="hosts",host="m1"}', values: -570x20}
    alert_rule_test:
      - {alertname: HostMetricsStale, eval_time: 5m, exp_alerts: []}
      - alertname: HostMetricsStale
        eval_time: 6m
        exp_alerts:
          - exp_labels: {job: hosts, host: m1, severity: warning}
            exp_annotations: {summary: "m1 has stopped reading its certificates and backups.", guide: monitoring.md}
