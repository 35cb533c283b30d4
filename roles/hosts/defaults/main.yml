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
