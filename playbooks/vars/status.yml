---
# For the plays that import tasks/health.yml.
__read_only: true
__reachable: "{{ not (__status_host.unreachable | default(false)) }}"
__has_cluster: "{{ __run.expected.ca_cert_hash | default('') | length > 0 and __topology.bootstrap == 'kubeadm' }}"
__sets_up_hosts: "{{ __run.holder.playbook in ['add_node', 'site'] and ansible_run_tags | list == ['all'] and ansible_skip_tags | length == 0 }}"
__status_results:
  host: [__status_host]
  excluded: [__status_excluded]
  haproxy: [__status_haproxy, haproxy_state]
  etcd: [__status_etcd]
  backup: [__status_backup, etcd_backup_state]
  logins: [ssh_trust_logins, __status_logins]
