---
argument_specs:
  main:
    short_description: Reach the API through an external load balancer that cannot hairpin
    description:
      - Sets up one method and removes the others. Verifies the endpoint, unless no API server runs yet.
      - The other entry points also read these options.
    options:
      external_lb_method:
        description: How to avoid hairpin connections. V(local_proxy) runs haproxy on a loopback address of every host.
          On control plane nodes, V(local_address) runs haproxy on the load balancer's address, V(redirect) uses the
          local API server while it is ready, and V(hosts_name) resolves the endpoint's name to the node itself.
          A change restarts the kubelets and kube-proxy; the playbook site does that, and the role alone does not.
        type: str
        default: local_proxy
        choices: [hosts_name, local_address, local_proxy, redirect]
      external_lb_name:
        description: Required. Name of the API endpoint, a SAN of the API servers. Only V(local_address) and V(redirect)
          work without one.
          A change restarts the kubelets and kube-proxy; the playbook site does that, and the role alone does not.
        type: str
        default: ""
      external_lb_address:
        description: Required. IPv4 or IPv6 address of the load balancer.
          A change restarts the kubelets and kube-proxy; the playbook site does that, and the role alone does not.
        type: str
        default: ""
      external_lb_port:
        description: Port of the load balancer, and of the API endpoint on every host.
          A change restarts the kubelets and kube-proxy; the playbook site does that, and the role alone does not.
        type: int
        default: 6443
      external_lb_backends:
        description: Required. API servers behind the load balancer. A change applies in place.
        type: list
        elements: dict
        default: []
        options:
          name: {type: str, required: true, description: Name of the API server.}
          address: {type: str, required: true, description: IP address of the API server.}
          port: {type: int, default: 6443, description: Port of the API server.}
      external_lb_hostname:
        description: Name of this host in O(external_lb_backends), if it runs an API server.
          A change is refused, because it must name this host; leave it to the playbooks.
        type: str
        default: "{{ inventory_hostname }}"
      external_lb_proxy_address:
        description: Loopback address of haproxy for V(local_proxy). Must not be 127.0.0.1.
          A change restarts the kubelets and kube-proxy; the playbook site does that, and the role alone does not.
        type: str
        default: 127.0.64.43
      external_lb_proxy_port:
        description: Port of haproxy on hosts whose API server uses the port of the endpoint. A change applies in place.
        type: int
        default: 8443
      external_lb_ca_path:
        description: CA certificate of the API servers on the host. The tests verify nothing until it exists.
          A change applies in place.
        type: path
        default: /etc/kubernetes/pki/ca.crt
      external_lb_client_certificate:
        description: Client certificate on the host, for API servers that reject anonymous requests.
          A change applies in place.
        type: str
        default: ""
      external_lb_client_key:
        description: Private key of O(external_lb_client_certificate). A change applies in place.
        type: str
        default: ""
      external_lb_health_check_ranges:
        description: Source subnets of the provider's health checks. A change applies in place.
        type: list
        elements: str
        default: [100.64.0.0/10]
      external_lb_health_check_port:
        description: Port of the provider's health checks on the control plane nodes. A change applies in place.
        type: int
        default: 6443
      external_lb_firewall_managed:
        description: Whether to accept the health checks in firewalld and nftables. If false, the role only warns.
          A change applies in place.
        type: bool
        default: true
  prepare:
    short_description: Test the load balancer and prepare the host for haproxy
    description: Run it before the role haproxy, and C(main) afterward.
  components:
    short_description: Set up a method without removing the previous one
    description: Removes nothing and leaves /etc/hosts alone, so that a previous API endpoint keeps working.
  uninstall:
    short_description: Uninstall all methods
    description: Removes all components and the entry in /etc/hosts. The role haproxy uninstalls haproxy.
