---
# The way around the balancer: local_proxy, local_address, redirect or hosts_name. docs/external_lb.md compares them.
external_lb_method: local_proxy

# The endpoint's name, in the certificates of the API servers. local_proxy and hosts_name need one; it is mapped in the hosts file.
external_lb_name: ""

# The balancer's address and port.
external_lb_address: ""
external_lb_port: 6443

# The API servers behind the balancer, by their own addresses.
#   - {name: master-1, address: 172.19.170.183, port: 6443}
external_lb_backends: []

# Which of external_lb_backends is this host's own; any other name on a host without an API server.
external_lb_hostname: "{{ inventory_hostname }}"

# local_proxy: the loopback address that haproxy of this host listens on, for IPv6 clusters too. Not 127.0.0.1, where a master's API server answers.
external_lb_proxy_address: 127.0.64.43

# Where haproxy listens on a host whose API server has the endpoint's port; a rule of nftables leads from that port to this one.
external_lb_proxy_port: 8443

# The authority that signed the API servers' certificates, on the host. As long as the file does not exist, certificates are not verified.
external_lb_ca_path: /etc/kubernetes/pki/ca.crt

# A client certificate and its key on the host, where the API servers refuse anonymous requests of external_lb_check_path.
external_lb_client_certificate: ""
external_lb_client_key: ""

# The path that an API server answers with 200 while it takes requests.
external_lb_check_path: /readyz

# How many connections are counted before and after, and how many seconds each may take.
external_lb_probe_attempts: 24
external_lb_probe_timeout: 3.0

# Seconds for which the endpoint is counted anew after a change, until every connection answers.
external_lb_probe_wait: 30

# redirect: seconds between two looks at the local API server and for one of them, and how many in a row turn the redirect on or off.
external_lb_watch_interval: 1.0
external_lb_watch_timeout: 2.0
external_lb_watch_rise: 2
external_lb_watch_fall: 3

# Where the provider's health checks come from: Alibaba Cloud's here. A firewall on a master must let them reach the API server.
external_lb_health_check_ranges:
  - 100.64.0.0/10
external_lb_health_check_port: 6443

# Whether a firewall found on a master (firewalld, or a chain of nftables that drops) is made to let them in; else it is only reported.
external_lb_firewall_managed: true

# Package and programs of the distribution.
external_lb_nftables_package: nftables
external_lb_nft: /usr/sbin/nft
external_lb_python: /usr/bin/python3
