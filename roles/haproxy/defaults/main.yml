---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# The API servers: a list of name, address and port (6443 when not given). The order is the order in the configuration.
# Keys: name, address, port.
haproxy_backends: []

# Where clients connect. "*" is every IPv4 address, "::" every address of both families; IPv6 is written without
# brackets.
haproxy_bind_addresses: ["*"]

# The endpoint's port. kube-apiserver itself takes 6443 on all addresses of a master, so a balancer on a master needs
# another one.
haproxy_bind_port: 8443

# Allows binding an address that this host does not hold yet, such as a virtual address. Sets sysctls; not needed with
# "*" or "::".
haproxy_bind_nonlocal: false

# All load balancers of the cluster, this host included, as a list of name and address. The others tell this one that it
# is cut off. Keys: name, address.
haproxy_load_balancers: []

# This host's name in haproxy_load_balancers.
haproxy_hostname: "{{ inventory_hostname }}"

# How connections are spread: roundrobin or leastconn.
haproxy_balance: roundrobin

# Whether connections go to API servers that answer but are not ready while none is ready. A client then hears "429,
# retry after", not silence.
haproxy_fail_open: true

# The request of the health check. An API server takes traffic only while it answers 200.
haproxy_check_path: /readyz

# What the health check asks of an API server's certificate. "required": that haproxy_backend_ca_file, which must exist,
# signed it. "when_present": the same once that file exists, and until then only that the port answers. "none": nothing.
haproxy_backend_verify: when_present

# The authority that signed the API servers' certificates, on the host.
haproxy_backend_ca_file: /etc/kubernetes/pki/ca.crt

# The name that the API servers' certificates must carry. kubeadm writes "kubernetes" into every one. Empty accepts any
# name.
haproxy_backend_server_name: kubernetes

# A file on the host with a client certificate and its key for the health check, needed where anonymous requests get
# 401. Empty: none is shown.
haproxy_check_client_pem: ""

# Milliseconds between two checks of a server, and how many in a row take it out or bring it back.
haproxy_check_interval_ms: 1000

# Milliseconds between two checks of a server, and how many in a row take it out or bring it back.
haproxy_check_fall: 3

# Milliseconds between two checks of a server, and how many in a row take it out or bring it back.
haproxy_check_rise: 2

# Milliseconds until a connection to an API server is given up and tried at the next one.
haproxy_connect_timeout_ms: 100

# Seconds that a connection may be silent in both directions. Watches and "kubectl exec" sessions are silent for long.
haproxy_idle_timeout_seconds: 14400

# Seconds that a half-closed connection may last.
haproxy_fin_timeout_seconds: 30

# Seconds until a peer that does not acknowledge is given up, and until a silent peer is first asked whether it is
# there.
haproxy_tcp_user_timeout_seconds: 60

# Seconds until a peer that does not acknowledge is given up, and until a silent peer is first asked whether it is
# there.
haproxy_keepalive_seconds: 30

# Seconds that connections of before a reload may go on under the old configuration.
haproxy_hard_stop_after_seconds: 3600

# Port on 127.0.0.1 of /healthz (may this balancer hold the virtual address), /readyz (is an API server ready), /metrics
# and the page of statistics.
haproxy_status_port: 8404

# Whether a connection that went well is logged. Failures are always logged, to the journal.
haproxy_log_connections: true

# Package and paths of the distribution.
haproxy_package: haproxy

# Package and paths of the distribution.
haproxy_config_path: /etc/haproxy/haproxy.cfg

# Package and paths of the distribution.
haproxy_program: /usr/sbin/haproxy

# Whether SELinux is told that haproxy may use the endpoint's and the API servers' ports. Does nothing where SELinux is
# off.
haproxy_selinux_managed: true
