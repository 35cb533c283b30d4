---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Entries of the block, including hosts outside --limit. Keys: name, addresses, aliases, type.
hosts_entries: []

# Domain to append to short hostnames.
hosts_domain: ""

# Name of the current host in hosts_entries.
hosts_hostname: "{{ inventory_hostname }}"

# How to handle other lines that map a managed name to a different address. Choices: comment, fail.
hosts_conflicts: fail

# Path of the hosts file.
hosts_path: /etc/hosts

# Whether to keep cloud-init from overwriting the block at each boot.
hosts_cloud_init_managed: true

# Hosts of the cluster that are outside --limit.
hosts_excluded_hosts: []

# Whether to update the excluded hosts too, by delegation.
hosts_update_excluded_hosts: false

# Command to suggest for updating the hosts files of the excluded hosts.
hosts_update_command: "ansible-playbook quorum.kube.hosts"
