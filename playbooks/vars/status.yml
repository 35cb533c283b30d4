---
# For the plays that import tasks/health.yml.
__read_only: true
__reachable: "{{ not (__status_host.unreachable | default(false)) }}"
__verification: >-
  {{ lookup('quorum.kube.internal.verification', required=__required_effects | default(none), shows_status=__shows_status | default(false),
            has_dns=not kubeadm_cluster_configuration.dns.disabled | default(false)) }}
__status_results:
  host: [__status_host]
  excluded: [__status_excluded]
  haproxy: [__status_haproxy, haproxy_state]
  etcd: [__status_etcd, etcd_cluster]
  backup: [__status_backup, etcd_backup_state]
  logins: [ssh_trust_logins, __status_logins]
