---
argument_specs:
  main:
    short_description: Set up a virtual IP with keepalived
    description: Installs, configures and reloads keepalived, and verifies that exactly one host holds the VIP.
    options:
      keepalived_hosts:
        description: Required. All hosts that can hold the VIP, including this one, with addresses of the VIP's family.
          A change applies in place; keepalived reloads.
        type: list
        elements: dict
        default: []
        options:
          name: {type: str, required: true, description: Name of the host.}
          address: {type: str, required: true, description: IP address of the host.}
      keepalived_hostname:
        description: Name of this host in O(keepalived_hosts).
          A change is refused, because it must name this host; leave it to the playbooks.
        type: str
        default: "{{ inventory_hostname }}"
      keepalived_virtual_address:
        description: Required. Virtual IP (VIP), IPv4 or IPv6, without a prefix length.
          A change applies in place; the playbook site also moves the nodes to it, and the role alone does not.
        type: str
        default: ""
      keepalived_additional_addresses:
        description: More addresses of either family that move with the VIP.
          A change applies in place; keepalived reloads.
        type: list
        elements: str
        default: []
      keepalived_previous_addresses:
        description: Former VIPs whose VRRP instances keep running as they are, including their additional addresses.
          The playbook site sets this while the API endpoint changes. A change applies in place; keepalived reloads.
        type: list
        elements: str
        default: []
      keepalived_cluster_name:
        description: Name of the cluster, for the default router ID.
        type: str
        default: kubernetes
      keepalived_vrid:
        description: VRRP router ID, 1 to 255. If empty, it is derived from the cluster name and the VIP.
          A change applies in place; keepalived reloads.
        type: str
        default: ""
      keepalived_interface:
        description: Interface for the VIP. If empty, the one in the VIP's subnet, regardless of the default route.
          A change applies in place; keepalived reloads.
        type: str
        default: ""
      keepalived_track_interfaces:
        description: Other interfaces whose link failure releases the VIP, such as the one to the API servers.
          A change applies in place; keepalived reloads.
        type: list
        elements: str
        default: []
      keepalived_advert_interval_seconds:
        description: Seconds between VRRP advertisements, in steps of 0.01. A failover takes three to four intervals.
          A change applies in place; keepalived reloads.
        type: float
        default: 0.09
      keepalived_check_port:
        description: Port of haproxy's /healthz on 127.0.0.1, which keepalived checks every second.
          A change applies in place; keepalived reloads.
        type: int
        default: 8404
      keepalived_garp_refresh_seconds:
        description: Seconds between gratuitous ARP messages or IPv6 neighbor advertisements for the VIP.
          A change applies in place; keepalived reloads.
        type: int
        default: 60
      keepalived_firewall:
        description: With V(nft), a chain of your own table accepts VRRP (IP protocol 112) from the other hosts.
          For ufw and firewalld, see C(kube_firewall).
          A change applies in place; the previous rules stay.
        type: str
        default: none
        choices: [none, nft]
      keepalived_nft_chain:
        description: Family, table and chain for the rule of O(keepalived_firewall=nft).
          A change applies in place; the previous rules stay.
        type: str
        default: "inet filter input"
      keepalived_replace_unmanaged:
        description: Whether the role may replace the configuration of a running keepalived that it has not set up.
          A change affects only what a playbook does.
        type: bool
        default: false
      keepalived_verify_ignore:
        description: The checks that are expected to fail in this run. With V(endpoint), a harmful change is not rolled back.
          A change affects only what a playbook does.
        type: list
        elements: str
        default: []
      keepalived_package:
        description: Name of the keepalived package. A change applies only to a host without the package.
        type: str
        default: keepalived
  uninstall:
    short_description: Uninstall keepalived
    description: Removes the packages that the role installed, and restores a previous configuration.
