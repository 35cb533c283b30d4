---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# API servers, in the order of the configuration. Keys: name, address, port.
haproxy_backends: []

# Addresses to listen on, without brackets. * is all IPv4 addresses, :: all of both families.
haproxy_bind_addresses: ["*"]

# Port of the API endpoint. On a control plane node, kube-apiserver already uses 6443.
haproxy_bind_port: 8443

# More listeners, each with address and port. The playbook site sets this while the API endpoint changes.
haproxy_additional_binds: []

# Whether to set the sysctls that allow binding an address that the host lacks, such as a VIP.
haproxy_bind_nonlocal: false

# All load balancers, including this host. haproxy checks them to detect isolation. Keys: name, address.
haproxy_load_balancers: []

# Name of this host in haproxy_load_balancers and haproxy_backends.
haproxy_hostname: "{{ inventory_hostname }}"

# Load balancing algorithm. Choices: roundrobin, leastconn.
haproxy_balance: roundrobin

# Whether to use unready API servers while none is ready, so that clients get an HTTP error.
haproxy_fail_open: true

# Whether the health check verifies certificates. required fails without the CA file, when_present verifies as soon as
# it exists, and none never verifies.
haproxy_backend_verify: when_present

# Path of the cluster CA certificate on the host.
haproxy_backend_ca_file: /etc/kubernetes/pki/ca.crt

# Inventory hosts from which to copy haproxy_backend_ca_file if this host does not have it.
haproxy_backend_ca_hosts: []

# Name that the certificates of the API servers must contain. If empty, any name is accepted.
haproxy_backend_server_name: kubernetes

# File on the host with a client certificate and key, if anonymous health checks get 401.
haproxy_check_client_pem: ""

# Milliseconds between two health checks of an API server, and the timeout of each.
haproxy_check_interval_ms: 1000

# Milliseconds until haproxy gives up connecting and tries the next API server.
haproxy_connect_timeout_ms: 100

# Seconds that a connection may be idle. Watches and kubectl exec can be idle for hours.
haproxy_idle_timeout_seconds: 14400

# Seconds that a half-closed connection may last.
haproxy_fin_timeout_seconds: 30

# Seconds until haproxy drops a peer that does not acknowledge data.
haproxy_tcp_user_timeout_seconds: 60

# Idle seconds before the first TCP keepalive probe.
haproxy_keepalive_seconds: 30

# Seconds that the old process keeps its connections after a reload.
haproxy_hard_stop_after_seconds: 3600

# Port on 127.0.0.1 for /healthz, /readyz, /metrics and the statistics page.
haproxy_status_port: 8404

# Whether to log successful connections to the journal. Failures are always logged.
haproxy_log_connections: true

# Whether the role may replace the configuration of a running haproxy that it has not set up.
haproxy_replace_unmanaged: false

# Name of the haproxy package.
haproxy_package: haproxy

# Whether to set haproxy_connect_any if SELinux is enabled and denies a port.
haproxy_selinux_managed: true
