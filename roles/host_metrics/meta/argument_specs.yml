---
argument_specs:
  main:
    short_description: Serve the metrics of a host
    description: Serves those of etcd, kube-proxy, haproxy, the certificates, the backups and the VIP on port 10280.
    options:
      host_metrics_enabled:
        description: Whether the host serves its metrics. If not, the role removes the service.
          A change restarts the service that serves the metrics.
        type: bool
        default: false
      host_metrics_address:
        description: Address on which the service listens. A change restarts the service that serves the metrics.
        type: str
        default: ""
      host_metrics_token:
        description: Bearer token that a client needs. A change restarts the service that serves the metrics.
        type: str
        default: ""
      host_metrics_components:
        description: Port on the loopback interface for each path C(/metrics/NAME).
          A change restarts the service that serves the metrics.
        type: dict
        default: {etcd: 2381, haproxy: 8404, kube-proxy: 10249}
      host_metrics_vip:
        description: The VIP, if this host can hold it. A change restarts the service that serves the metrics.
        type: str
        default: ""
  uninstall:
    short_description: Remove the service for the metrics
    description: Removes its units, programs and settings.
