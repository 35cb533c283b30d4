---
# For a Prometheus outside the cluster, which still alerts when the cluster is down. Add your `alerting` section.
# configure.yml copies this file into a directory, and writes the targets and the credentials beside it.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: apiserver
    scheme: https
    tls_config: {ca_file: ca.crt}
    authorization: {credentials_file: cluster.token}
    file_sd_configs: [{files: [targets-apiserver.json]}]

  # These two sign their own certificates at each start.
  - job_name: kube-controller-manager
    scheme: https
    tls_config: {insecure_skip_verify: true}
    authorization: {credentials_file: cluster.token}
    file_sd_configs: [{files: [targets-kube-controller-manager.json]}]

  - job_name: kube-scheduler
    scheme: https
    tls_config: {insecure_skip_verify: true}
    authorization: {credentials_file: cluster.token}
    file_sd_configs: [{files: [targets-kube-scheduler.json]}]

  # Port 10280 serves the rest.
  - job_name: hosts
    metrics_path: /metrics
    authorization: {credentials_file: hosts.token}
    file_sd_configs: [{files: [targets-hosts.json]}]

  - job_name: etcd
    metrics_path: /metrics/etcd
    authorization: {credentials_file: hosts.token}
    file_sd_configs: [{files: [targets-etcd.json]}]

  - job_name: haproxy
    metrics_path: /metrics/haproxy
    authorization: {credentials_file: hosts.token}
    file_sd_configs: [{files: [targets-haproxy.json]}]

  - job_name: kube-proxy
    metrics_path: /metrics/kube-proxy
    authorization: {credentials_file: hosts.token}
    file_sd_configs: [{files: [targets-kube-proxy.json]}]
