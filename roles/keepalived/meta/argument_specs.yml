---
argument_specs:
  main:
    short_description: An address that one of several hosts holds
    description:
      - Installs keepalived, writes its configuration when keepalived accepts it without a complaint, and reloads it; the address stays where it is.
      - Ends when exactly one host holds the address.
    options:
      keepalived_hosts:
        description:
          - All hosts that may hold the address, this one included, as a list of name and address.
          - The addresses are of the virtual address's family.
        type: list
        default: []
        elements: dict
        options:
          name:
            description: The host's name.
            type: str
            required: true
          address:
            description: Its address.
            type: str
            required: true
      keepalived_hostname:
        description:
          - This host's name in keepalived_hosts.
        type: str
        default: "{{ inventory_hostname }}"
      keepalived_virtual_address:
        description:
          - The address that one of the hosts holds, IPv4 or IPv6, without a prefix length.
        type: str
        default: ""
      keepalived_additional_addresses:
        description:
          - More addresses of either family that go wherever the virtual address goes.
        type: list
        default: []
        elements: str
      keepalived_cluster_name:
        description:
          - Names the cluster.
          - The virtual router's number comes from it and from the virtual address, so that two clusters on one network differ.
        type: str
        default: kubernetes
      keepalived_vrid:
        description:
          - 'The virtual router''s number, 1 to 255. Set it when another virtual router of the network has the computed one: preflight hears that.'
        type: str
        default: "{{ keepalived_cluster_name | quorum.kube.vrid(keepalived_virtual_address) }}"
      keepalived_interface:
        description:
          - The interface in the subnet of the virtual address.
          - 'Empty: found by that subnet, never by the default route.'
        type: str
        default: ""
      keepalived_interfaces:
        description: This host's interfaces, as M(quorum.kube.host_info) tells them, where they are known already. Where there are none, the host is asked.
        type: list
        elements: dict
        default: []
      keepalived_track_interfaces:
        description:
          - Other interfaces without whose link this host gives the address away, such as the one to the API servers on a host with two.
        type: list
        default: []
        elements: str
      keepalived_advert_interval_seconds:
        description:
          - Seconds between two advertisements, in steps of 0.01. Three missing ones and up to one more interval move the address.
        type: float
        default: 0.2
      keepalived_check_port:
        description:
          - Port on 127.0.0.1 where haproxy says whether this host may hold the address, and how many checks in a row (one a second) count.
          - Three checks are more than haproxy needs to be started again, and more than it needs to find one API server dead.
        type: int
        default: 8404
      keepalived_check_fall:
        description:
          - Port on 127.0.0.1 where haproxy says whether this host may hold the address, and how many checks in a row (one a second) count.
          - Three checks are more than haproxy needs to be started again, and more than it needs to find one API server dead.
        type: int
        default: 3
      keepalived_check_rise:
        description:
          - Port on 127.0.0.1 where haproxy says whether this host may hold the address, and how many checks in a row (one a second) count.
          - Three checks are more than haproxy needs to be started again, and more than it needs to find one API server dead.
        type: int
        default: 2
      keepalived_garp_refresh_seconds:
        description:
          - Seconds between two announcements of the held address to the network (gratuitous ARP or neighbour advertisement).
        type: int
        default: 60
      keepalived_firewall:
        description:
          - 'Who lets VRRP (IP protocol 112) through this host''s firewall: "none" (others do), "firewalld", or "nft" (first rule of keepalived_nft_chain).'
        type: str
        default: none
        choices: [none, firewalld, nft]
      keepalived_nft_chain:
        description:
          - 'Who lets VRRP (IP protocol 112) through this host''s firewall: "none" (others do), "firewalld", or "nft" (first rule of keepalived_nft_chain).'
        type: str
        default: inet filter input
      keepalived_package:
        description:
          - Package, program and paths of the distribution.
          - SELinux lets keepalived run scripts of keepalived_script_dir only.
        type: str
        default: keepalived
      keepalived_program:
        description:
          - Package, program and paths of the distribution.
          - SELinux lets keepalived run scripts of keepalived_script_dir only.
        type: path
        default: /usr/sbin/keepalived
      keepalived_config_path:
        description:
          - Package, program and paths of the distribution.
          - SELinux lets keepalived run scripts of keepalived_script_dir only.
        type: path
        default: /etc/keepalived/keepalived.conf
      keepalived_script_dir:
        description:
          - Package, program and paths of the distribution.
          - SELinux lets keepalived run scripts of keepalived_script_dir only.
        type: path
        default: /usr/libexec/keepalived
      keepalived_script_user:
        description:
          - The user of the check script.
          - It owns nothing and cannot log in.
        type: str
        default: keepalived_script
  uninstall:
    short_description: Put the host back to what it was before keepalived was set up
    description:
      - A package that this role has installed is removed; a configuration that was there before is put back.
