---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Whether the host serves its metrics. If not, the role removes the service. A change restarts the service that serves
# the metrics.
host_metrics_enabled: false

# Address on which the service listens. A change restarts the service that serves the metrics.
host_metrics_address: ""

# Bearer token that a client needs. A change restarts the service that serves the metrics.
host_metrics_token: ""

# Port on the loopback interface for each path /metrics/NAME. A change restarts the service that serves the metrics.
host_metrics_components:
  etcd: 2381
  haproxy: 8404
  kube-proxy: 10249

# The VIP, if this host can hold it. A change restarts the service that serves the metrics.
host_metrics_vip: ""
