---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# All hosts that may hold the address, this one included, as a list of name and address. The addresses are of the
# virtual address's family. Keys: name, address.
keepalived_hosts: []

# This host's name in keepalived_hosts.
keepalived_hostname: "{{ inventory_hostname }}"

# The address that one of the hosts holds, IPv4 or IPv6, without a prefix length.
keepalived_virtual_address: ""

# More addresses of either family that go wherever the virtual address goes.
keepalived_additional_addresses: []

# Names the cluster. The virtual router's number comes from it and from the virtual address, so that two clusters on one
# network differ.
keepalived_cluster_name: kubernetes

# The virtual router's number, 1 to 255. Set it when another virtual router of the network has the computed one:
# preflight hears that.
keepalived_vrid: "{{ keepalived_cluster_name | quorum.kube.vrid(keepalived_virtual_address) }}"

# The interface in the subnet of the virtual address. Empty: found by that subnet, never by the default route.
keepalived_interface: ""

# This host's interfaces, as quorum.kube.host_info tells them, where they are known already. Where there are none, the
# host is asked.
keepalived_interfaces: []

# Other interfaces without whose link this host gives the address away, such as the one to the API servers on a host
# with two.
keepalived_track_interfaces: []

# Seconds between two advertisements, in steps of 0.01. Three missing ones and up to one more interval move the address.
keepalived_advert_interval_seconds: 0.2

# Port on 127.0.0.1 where haproxy says whether this host may hold the address, and how many checks in a row (one a
# second) count. Three checks are more than haproxy needs to be started again, and more than it needs to find one API
# server dead.
keepalived_check_port: 8404

# Port on 127.0.0.1 where haproxy says whether this host may hold the address, and how many checks in a row (one a
# second) count. Three checks are more than haproxy needs to be started again, and more than it needs to find one API
# server dead.
keepalived_check_fall: 3

# Port on 127.0.0.1 where haproxy says whether this host may hold the address, and how many checks in a row (one a
# second) count. Three checks are more than haproxy needs to be started again, and more than it needs to find one API
# server dead.
keepalived_check_rise: 2

# Seconds between two announcements of the held address to the network (gratuitous ARP or neighbour advertisement).
keepalived_garp_refresh_seconds: 60

# Who lets VRRP (IP protocol 112) through this host's firewall: "none" (others do), "firewalld", or "nft" (first rule of
# keepalived_nft_chain).
keepalived_firewall: none

# Who lets VRRP (IP protocol 112) through this host's firewall: "none" (others do), "firewalld", or "nft" (first rule of
# keepalived_nft_chain).
keepalived_nft_chain: "inet filter input"

# Package, program and paths of the distribution. SELinux lets keepalived run scripts of keepalived_script_dir only.
keepalived_package: keepalived

# Package, program and paths of the distribution. SELinux lets keepalived run scripts of keepalived_script_dir only.
keepalived_program: /usr/sbin/keepalived

# Package, program and paths of the distribution. SELinux lets keepalived run scripts of keepalived_script_dir only.
keepalived_config_path: /etc/keepalived/keepalived.conf

# Package, program and paths of the distribution. SELinux lets keepalived run scripts of keepalived_script_dir only.
keepalived_script_dir: /usr/libexec/keepalived

# The user of the check script. It owns nothing and cannot log in.
keepalived_script_user: keepalived_script
