---
argument_specs:
  main:
    short_description: Add the cluster's hosts to /etc/hosts
    description:
      - Writes a managed block with all hosts and the API endpoint, and checks other lines for conflicts.
      - The other entry points also read these options.
    author: The quorum.kube authors
    options:
      hosts_entries:
        description: Required. Entries of the block, including hosts outside C(--limit). A change applies in place.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: Short or fully qualified name in lowercase.
            type: str
            required: true
          addresses:
            description: IPv4 or IPv6 addresses.
            type: list
            elements: str
            required: true
          aliases:
            description: Additional names.
            type: list
            elements: str
          type:
            description: Type of the entry. An V(endpoint) gets no domain and may share the address of a host.
            type: str
            choices: [endpoint, host]
      hosts_domain:
        description: Domain to append to short hostnames.
        type: str
        default: ""
      hosts_hostname:
        description: Name of the current host in O(hosts_entries).
          A change is refused, because it must name this host; leave it to the playbooks.
        type: str
        default: "{{ inventory_hostname }}"
      hosts_conflicts:
        description: How to handle other lines that map a managed name to a different address.
          A change affects only what a playbook does.
        type: str
        choices: [comment, fail]
        default: fail
      hosts_path:
        description: Path of the hosts file. A change applies in place; the previous file keeps its block.
        type: path
        default: /etc/hosts
      hosts_cloud_init_managed:
        description: Whether to keep cloud-init from overwriting the block at each boot. A change applies in place.
        type: bool
        default: true
  uninstall:
    short_description: Remove the cluster's hosts from /etc/hosts
    description: Removes the managed block, and restores the changed lines and the cloud-init configuration.
    author: The quorum.kube authors
