---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Whether the host serves its metrics. If not, the role removes the service.
host_metrics_enabled: false

# Address on which the service listens.
host_metrics_address: ""

# Bearer token that a client needs.
host_metrics_token: ""

# Port on the loopback interface for each path /metrics/NAME.
host_metrics_components:
  etcd: 2381
  haproxy: 8404
  kube-proxy: 10249

# The VIP, if this host can hold it.
host_metrics_vip: ""
