---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Required. All hosts that can hold the VIP, including this one, with addresses of the VIP's family. A change applies in
# place; keepalived reloads. Keys: name, address.
keepalived_hosts: []

# Name of this host in keepalived_hosts. A change is refused, because it must name this host; leave it to the playbooks.
keepalived_hostname: "{{ inventory_hostname }}"

# Required. Virtual IP (VIP), IPv4 or IPv6, without a prefix length. A change applies in place; the playbook site also
# moves the nodes to it, and the role alone does not.
keepalived_virtual_address: ""

# More addresses of either family that move with the VIP. A change applies in place; keepalived reloads.
keepalived_additional_addresses: []

# Former VIPs whose VRRP instances keep running as they are, including their additional addresses. The playbook site
# sets this while the API endpoint changes. A change applies in place; keepalived reloads.
keepalived_previous_addresses: []

# Name of the cluster, for the default router ID.
keepalived_cluster_name: kubernetes

# VRRP router ID, 1 to 255. If empty, it is derived from the cluster name and the VIP. A change applies in place;
# keepalived reloads.
keepalived_vrid: ""

# Interface for the VIP. If empty, the one in the VIP's subnet, regardless of the default route. A change applies in
# place; keepalived reloads.
keepalived_interface: ""

# Other interfaces whose link failure releases the VIP, such as the one to the API servers. A change applies in place;
# keepalived reloads.
keepalived_track_interfaces: []

# Seconds between VRRP advertisements, in steps of 0.01. A failover takes three to four intervals. A change applies in
# place; keepalived reloads.
keepalived_advert_interval_seconds: 0.09

# Port of haproxy's /healthz on 127.0.0.1, which keepalived checks every second. A change applies in place; keepalived
# reloads.
keepalived_check_port: 8404

# Seconds between gratuitous ARP messages or IPv6 neighbor advertisements for the VIP. A change applies in place;
# keepalived reloads.
keepalived_garp_refresh_seconds: 60

# With nft, a chain of your own table accepts VRRP (IP protocol 112) from the other hosts. For ufw and firewalld, see
# kube_firewall. A change applies in place; the previous rules stay. Choices: none, nft.
keepalived_firewall: none

# Family, table and chain for the rule of keepalived_firewall=nft. A change applies in place; the previous rules stay.
keepalived_nft_chain: "inet filter input"

# Whether the role may replace the configuration of a running keepalived that it has not set up. A change affects only
# what a playbook does.
keepalived_replace_unmanaged: false

# The checks that are expected to fail in this run. With endpoint, a harmful change is not rolled back. A change affects
# only what a playbook does.
keepalived_verify_ignore: []

# Name of the keepalived package. A change applies only to a host without the package.
keepalived_package: keepalived
