---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# The way around the balancer. local_proxy gives every host an haproxy of its own on loopback, local_address gives the
# masters one at the balancer's address, redirect keeps a master's connections at home while its API server is ready,
# hosts_name maps the endpoint's name to each master itself.
external_lb_method: local_proxy

# The endpoint's name, which the API servers' certificates must have. Needed by local_proxy and hosts_name.
external_lb_name: ""

# The balancer's address, IPv4 or IPv6. Must be given.
external_lb_address: ""

# The balancer's port, which is the endpoint's on every host.
external_lb_port: 6443

# The API servers behind the balancer. At least one must be given. Keys: name, address, port.
external_lb_backends: []

# Which of external_lb_backends is this host's own; any other name on a host without an API server.
external_lb_hostname: "{{ inventory_hostname }}"

# For local_proxy, the loopback address that this host's haproxy listens on; not 127.0.0.1.
external_lb_proxy_address: 127.0.64.43

# Where haproxy listens on a host whose API server has the endpoint's port.
external_lb_proxy_port: 8443

# The authority that signed the API servers' certificates, on the host. Certificates are not verified while it does not
# exist.
external_lb_ca_path: /etc/kubernetes/pki/ca.crt

# A client certificate on the host, for API servers that refuse anonymous requests.
external_lb_client_certificate: ""

# The key of external_lb_client_certificate, on the host.
external_lb_client_key: ""

# The path that an API server answers with 200 while it takes requests.
external_lb_check_path: /readyz

# How many connections are counted before and after.
external_lb_probe_attempts: 24

# Seconds that each of them may take.
external_lb_probe_timeout: 3.0

# Seconds for which the endpoint is counted anew after a change, until every connection answers.
external_lb_probe_wait: 30

# For redirect, seconds between two looks at the local API server.
external_lb_watch_interval: 1.0

# For redirect, seconds that one look may take.
external_lb_watch_timeout: 2.0

# For redirect, how many good looks in a row turn the redirect on.
external_lb_watch_rise: 2

# For redirect, how many bad looks in a row turn it off.
external_lb_watch_fall: 3

# Where the provider's health checks come from. A firewall on a master must let them reach the API server.
external_lb_health_check_ranges: [100.64.0.0/10]

# The port that they ask on the masters.
external_lb_health_check_port: 6443

# Whether a firewall found on a master (firewalld, or a chain of nftables that drops) is made to let them in; else it is
# only reported.
external_lb_firewall_managed: true

# The distribution's package of nftables.
external_lb_nftables_package: nftables

# The program nft on the host.
external_lb_nft: /usr/sbin/nft

# The Python that runs the watcher of redirect on the host.
external_lb_python: /usr/bin/python3
