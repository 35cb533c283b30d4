---
argument_specs:
  main:
    short_description: Set up haproxy as the load balancer of the API servers
    description: Installs haproxy, validates and writes its configuration, and reloads it without closing connections.
    options:
      haproxy_backends:
        description: Required. API servers, in the order of the configuration.
          A change applies in place; haproxy reloads.
        type: list
        elements: dict
        default: []
        options:
          name: {type: str, required: true, description: Name of the API server.}
          address: {type: str, required: true, description: IP address of the API server.}
          port: {type: int, default: 6443, description: Port of the API server.}
      haproxy_bind_addresses:
        description: Addresses to listen on, without brackets. V(*) is all IPv4 addresses, V(::) all of both families.
          A change applies in place; haproxy reloads.
        type: list
        elements: str
        default: ["*"]
      haproxy_bind_port:
        description: Port of the API endpoint. On a control plane node, kube-apiserver already uses 6443.
          A change applies in place; haproxy reloads.
        type: int
        default: 8443
      haproxy_additional_binds:
        description: More listeners, each with C(address) and C(port). The playbook site sets this while the API
          endpoint changes. A change applies in place; haproxy reloads.
        type: list
        elements: dict
        default: []
      haproxy_bind_nonlocal:
        description: Whether to set the sysctls that allow binding an address that the host lacks, such as a VIP.
          A change applies in place.
        type: bool
        default: false
      haproxy_load_balancers:
        description: All load balancers, including this host. haproxy checks them to detect isolation.
          A change applies in place; haproxy reloads.
        type: list
        elements: dict
        default: []
        options:
          name: {type: str, required: true, description: Name of the load balancer.}
          address: {type: str, required: true, description: IP address of the load balancer.}
      haproxy_hostname:
        description: Name of this host in O(haproxy_load_balancers) and O(haproxy_backends).
          A change is refused, because it must name this host; leave it to the playbooks.
        type: str
        default: "{{ inventory_hostname }}"
      haproxy_balance:
        description: Load balancing algorithm. A change applies in place; haproxy reloads.
        type: str
        default: roundrobin
        choices: [roundrobin, leastconn]
      haproxy_fail_open:
        description: Whether to use unready API servers while none is ready, so that clients get an HTTP error.
          A change applies in place; haproxy reloads.
        type: bool
        default: true
      haproxy_backend_verify:
        description: Whether the health check verifies certificates. V(required) fails without the CA file,
          V(when_present) verifies as soon as it exists, and V(none) never verifies.
          A change applies in place; haproxy reloads.
        type: str
        default: when_present
        choices: [required, when_present, none]
      haproxy_backend_ca_file:
        description: Path of the cluster CA certificate on the host. A change applies in place; haproxy reloads.
        type: path
        default: /etc/kubernetes/pki/ca.crt
      haproxy_backend_ca_hosts:
        description: Inventory hosts from which to copy O(haproxy_backend_ca_file) if this host does not have it.
          A change affects only what a playbook does.
        type: list
        elements: str
        default: []
      haproxy_backend_server_name:
        description: Name that the certificates of the API servers must contain. If empty, any name is accepted.
          A change applies in place; haproxy reloads.
        type: str
        default: kubernetes
      haproxy_check_client_pem:
        description: File on the host with a client certificate and key, if anonymous health checks get 401.
          A change applies in place; haproxy reloads.
        type: str
        default: ""
      haproxy_check_interval_ms:
        description: Milliseconds between two health checks of an API server, and the timeout of each.
          A change applies in place; haproxy reloads.
        type: int
        default: 1000
      haproxy_connect_timeout_ms:
        description: Milliseconds until haproxy gives up connecting and tries the next API server.
          A change applies in place; haproxy reloads.
        type: int
        default: 100
      haproxy_idle_timeout_seconds:
        description: Seconds that a connection may be idle. Watches and C(kubectl exec) can be idle for hours.
          A change applies in place; haproxy reloads.
        type: int
        default: 14400
      haproxy_fin_timeout_seconds:
        description: Seconds that a half-closed connection may last. A change applies in place; haproxy reloads.
        type: int
        default: 30
      haproxy_tcp_user_timeout_seconds:
        description: Seconds until haproxy drops a peer that does not acknowledge data.
          A change applies in place; haproxy reloads.
        type: int
        default: 60
      haproxy_keepalive_seconds:
        description: Idle seconds before the first TCP keepalive probe. A change applies in place; haproxy reloads.
        type: int
        default: 30
      haproxy_hard_stop_after_seconds:
        description: Seconds that the old process keeps its connections after a reload.
          A change applies in place; haproxy reloads.
        type: int
        default: 3600
      haproxy_status_port:
        description: Port on 127.0.0.1 for /healthz, /readyz, /metrics and the statistics page.
          A change applies in place; haproxy reloads, and no host has the VIP until keepalived has the same port.
        type: int
        default: 8404
      haproxy_log_connections:
        description: Whether to log successful connections to the journal. Failures are always logged.
          A change applies in place; haproxy reloads.
        type: bool
        default: true
      haproxy_extra_config:
        description: Text to append to haproxy.cfg, such as C(listen) sections for other ports. haproxy validates it
          with the rest. The local haproxy of the nodes behind an external load balancer does not get it.
          A change applies in place; haproxy reloads.
        type: str
        default: ""
      haproxy_replace_unmanaged:
        description: Whether the role may replace the configuration of a running haproxy that it has not set up.
          A change affects only what a playbook does.
        type: bool
        default: false
      haproxy_verify_ignore:
        description: The checks that are expected to fail in this run. With V(endpoint), a harmful change is not rolled back.
          A change affects only what a playbook does.
        type: list
        elements: str
        default: []
      haproxy_package:
        description: Name of the haproxy package. A change applies only to a host without the package.
        type: str
        default: haproxy
      haproxy_selinux_managed:
        description: Whether to set C(haproxy_connect_any) if SELinux is enabled and denies a port.
          A change affects only what a playbook does.
        type: bool
        default: true
  uninstall:
    short_description: Uninstall haproxy
    description: Removes the packages that the role installed, and restores a previous configuration.
