---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# How to avoid hairpin connections. local_proxy runs haproxy on a loopback address of every host. On control plane
# nodes, local_address runs haproxy on the load balancer's address, redirect uses the local API server while it is
# ready, and hosts_name resolves the endpoint's name to the node itself. A change restarts the kubelets and kube-proxy;
# the playbook site does that, and the role alone does not.
external_lb_method: local_proxy

# Required. Name of the API endpoint, a SAN of the API servers. Only local_address and redirect work without one. A
# change restarts the kubelets and kube-proxy; the playbook site does that, and the role alone does not.
external_lb_name: ""

# Required. IPv4 or IPv6 address of the load balancer. A change restarts the kubelets and kube-proxy; the playbook site
# does that, and the role alone does not.
external_lb_address: ""

# Port of the load balancer, and of the API endpoint on every host. A change restarts the kubelets and kube-proxy; the
# playbook site does that, and the role alone does not.
external_lb_port: 6443

# Required. API servers behind the load balancer. A change applies in place. Keys: name, address, port.
external_lb_backends: []

# Name of this host in external_lb_backends, if it runs an API server. A change is refused, because it must name this
# host; leave it to the playbooks.
external_lb_hostname: "{{ inventory_hostname }}"

# Loopback address of haproxy for local_proxy. Must not be 127.0.0.1. A change restarts the kubelets and kube-proxy; the
# playbook site does that, and the role alone does not.
external_lb_proxy_address: 127.0.64.43

# Port of haproxy on hosts whose API server uses the port of the endpoint. A change applies in place.
external_lb_proxy_port: 8443

# CA certificate of the API servers on the host. The tests verify nothing until it exists. A change applies in place.
external_lb_ca_path: /etc/kubernetes/pki/ca.crt

# Client certificate on the host, for API servers that reject anonymous requests. A change applies in place.
external_lb_client_certificate: ""

# Private key of external_lb_client_certificate. A change applies in place.
external_lb_client_key: ""

# Source subnets of the provider's health checks. A change applies in place.
external_lb_health_check_ranges: [100.64.0.0/10]

# Port of the provider's health checks on the control plane nodes. A change applies in place.
external_lb_health_check_port: 6443

# Whether to accept the health checks in firewalld and nftables. If false, the role only warns. A change applies in
# place.
external_lb_firewall_managed: true
