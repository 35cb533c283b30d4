---
argument_specs:
  main:
    short_description: Keep the block in the hosts file
    description:
      - Writes one block with every host of the cluster and its endpoint, and refuses what contradicts it outside the block.
    author: The quorum.kube authors
    options: &options
      hosts_entries:
        description: Who is in the block of every host, complete even when the run is limited.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: The host's name, short or with its domain.
            type: str
            required: true
          addresses:
            description: The host's addresses, IPv4 or IPv6.
            type: list
            elements: str
            required: true
          aliases:
            description: Further names.
            type: list
            elements: str
          type:
            description: Whether it is a host, or a name for something else.
            type: str
            choices: [endpoint, host]
      hosts_domain:
        description: The domain of the hosts. Empty when names are as given.
        type: str
        default: ""
      hosts_hostname:
        description: Which entry this host is.
        type: str
        default: "{{ inventory_hostname }}"
      hosts_conflicts:
        description: What becomes of lines outside the block with a name of the block at another address.
        type: str
        choices: [comment, fail]
        default: fail
      hosts_path:
        description: The file.
        type: path
        default: /etc/hosts
      hosts_cloud_init_managed:
        description: Whether cloud-init is kept from rendering the file anew at each boot.
        type: bool
        default: true
      hosts_excluded_hosts:
        description: Hosts of the cluster that the run leaves out.
        type: list
        elements: str
        default: []
      hosts_update_excluded_hosts:
        description: Whether the hosts that the run leaves out are written as well, by delegation.
        type: bool
        default: false
      hosts_update_command:
        description: The command that updates the hosts that the run leaves out.
        type: str
        default: ansible-playbook quorum.kube.hosts
  uninstall:
    short_description: Take the block away
    description:
      - Removes the block and what came with it, and puts back the lines that names were taken off.
    author: The quorum.kube authors
    options: *options
