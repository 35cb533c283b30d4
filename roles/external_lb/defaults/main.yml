---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# How to avoid hairpin connections. local_proxy runs haproxy on a loopback address of every host. On control plane
# nodes, local_address runs haproxy on the load balancer's address, redirect uses the local API server while it is
# ready, and hosts_name resolves the endpoint's name to the node itself.
external_lb_method: local_proxy

# Name of the API endpoint, a SAN of the API servers. Required for local_proxy and hosts_name.
external_lb_name: ""

# IPv4 or IPv6 address of the load balancer. Required.
external_lb_address: ""

# Port of the load balancer, and of the API endpoint on every host.
external_lb_port: 6443

# API servers behind the load balancer. At least one is required. Keys: name, address, port.
external_lb_backends: []

# Name of this host in external_lb_backends, if it runs an API server.
external_lb_hostname: "{{ inventory_hostname }}"

# Loopback address of haproxy for local_proxy. Must not be 127.0.0.1.
external_lb_proxy_address: 127.0.64.43

# Port of haproxy on hosts whose API server uses the port of the endpoint.
external_lb_proxy_port: 8443

# CA certificate of the API servers on the host. The tests verify nothing until it exists.
external_lb_ca_path: /etc/kubernetes/pki/ca.crt

# Client certificate on the host, for API servers that reject anonymous requests.
external_lb_client_certificate: ""

# Private key of external_lb_client_certificate.
external_lb_client_key: ""

# Path at which a ready API server returns 200.
external_lb_check_path: /readyz

# Number of test connections before and after the change.
external_lb_probe_attempts: 24

# Timeout of a test connection in seconds.
external_lb_probe_timeout: 3.0

# Seconds to repeat the test after the change until every connection succeeds.
external_lb_probe_wait: 30

# Seconds between two checks of the local API server for redirect.
external_lb_watch_interval: 1.0

# Timeout of a check of the local API server in seconds.
external_lb_watch_timeout: 2.0

# Number of consecutive successful checks that turn the redirect on.
external_lb_watch_rise: 2

# Number of consecutive failed checks that turn the redirect off.
external_lb_watch_fall: 3

# Source subnets of the provider's health checks.
external_lb_health_check_ranges: [100.64.0.0/10]

# Port of the provider's health checks on the control plane nodes.
external_lb_health_check_port: 6443

# Whether to accept the health checks in firewalld and nftables. If false, the role only warns.
external_lb_firewall_managed: true

# Name of the nftables package. Uninstall removes it only if the role installed it.
external_lb_nftables_package: nftables

# Path of the nft binary.
external_lb_nft: /usr/sbin/nft

# Python interpreter on the host for the watcher of redirect.
external_lb_python: /usr/bin/python3
