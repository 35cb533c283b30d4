---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Required. API servers, in the order of the configuration. A change applies in place; haproxy reloads. Keys: name,
# address, port.
haproxy_backends: []

# Addresses to listen on, without brackets. * is all IPv4 addresses, :: all of both families. A change applies in place;
# haproxy reloads.
haproxy_bind_addresses: ["*"]

# Port of the API endpoint. On a control plane node, kube-apiserver already uses 6443. A change applies in place;
# haproxy reloads.
haproxy_bind_port: 8443

# More listeners, each with address and port. The playbook site sets this while the API endpoint changes. A change
# applies in place; haproxy reloads.
haproxy_additional_binds: []

# Whether to set the sysctls that allow binding an address that the host lacks, such as a VIP. A change applies in
# place.
haproxy_bind_nonlocal: false

# All load balancers, including this host. haproxy checks them to detect isolation. A change applies in place; haproxy
# reloads. Keys: name, address.
haproxy_load_balancers: []

# Name of this host in haproxy_load_balancers and haproxy_backends. A change is refused, because it must name this host;
# leave it to the playbooks.
haproxy_hostname: "{{ inventory_hostname }}"

# Load balancing algorithm. A change applies in place; haproxy reloads. Choices: roundrobin, leastconn.
haproxy_balance: roundrobin

# Whether to use unready API servers while none is ready, so that clients get an HTTP error. A change applies in place;
# haproxy reloads.
haproxy_fail_open: true

# Whether the health check verifies certificates. required fails without the CA file, when_present verifies as soon as
# it exists, and none never verifies. A change applies in place; haproxy reloads.
haproxy_backend_verify: when_present

# Path of the cluster CA certificate on the host. A change applies in place; haproxy reloads.
haproxy_backend_ca_file: /etc/kubernetes/pki/ca.crt

# Inventory hosts from which to copy haproxy_backend_ca_file if this host does not have it. A change affects only what a
# playbook does.
haproxy_backend_ca_hosts: []

# Name that the certificates of the API servers must contain. If empty, any name is accepted. A change applies in place;
# haproxy reloads.
haproxy_backend_server_name: kubernetes

# File on the host with a client certificate and key, if anonymous health checks get 401. A change applies in place;
# haproxy reloads.
haproxy_check_client_pem: ""

# Milliseconds between two health checks of an API server, and the timeout of each. A change applies in place; haproxy
# reloads.
haproxy_check_interval_ms: 1000

# Milliseconds until haproxy gives up connecting and tries the next API server. A change applies in place; haproxy
# reloads.
haproxy_connect_timeout_ms: 100

# Seconds that a connection may be idle. Watches and kubectl exec can be idle for hours. A change applies in place;
# haproxy reloads.
haproxy_idle_timeout_seconds: 14400

# Seconds that a half-closed connection may last. A change applies in place; haproxy reloads.
haproxy_fin_timeout_seconds: 30

# Seconds until haproxy drops a peer that does not acknowledge data. A change applies in place; haproxy reloads.
haproxy_tcp_user_timeout_seconds: 60

# Idle seconds before the first TCP keepalive probe. A change applies in place; haproxy reloads.
haproxy_keepalive_seconds: 30

# Seconds that the old process keeps its connections after a reload. A change applies in place; haproxy reloads.
haproxy_hard_stop_after_seconds: 3600

# Port on 127.0.0.1 for /healthz, /readyz, /metrics and the statistics page. A change applies in place; haproxy reloads,
# and no host has the VIP until keepalived has the same port.
haproxy_status_port: 8404

# Whether to log successful connections to the journal. Failures are always logged. A change applies in place; haproxy
# reloads.
haproxy_log_connections: true

# Text to append to haproxy.cfg, such as listen sections for other ports. haproxy validates it with the rest. The local
# haproxy of the nodes behind an external load balancer does not get it. A change applies in place; haproxy reloads.
haproxy_extra_config: ""

# Whether the role may replace the configuration of a running haproxy that it has not set up. A change affects only what
# a playbook does.
haproxy_replace_unmanaged: false

# The checks that are expected to fail in this run. With endpoint, a harmful change is not rolled back. A change affects
# only what a playbook does.
haproxy_verify_ignore: []

# Name of the haproxy package. A change applies only to a host without the package.
haproxy_package: haproxy

# Whether to set haproxy_connect_any if SELinux is enabled and denies a port. A change affects only what a playbook
# does.
haproxy_selinux_managed: true
