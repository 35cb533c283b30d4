---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Required. Entries of the block, including hosts outside --limit. A change applies in place. Keys: name, addresses,
# aliases, type.
hosts_entries: []

# Domain to append to short hostnames.
hosts_domain: ""

# Name of the current host in hosts_entries. A change is refused, because it must name this host; leave it to the
# playbooks.
hosts_hostname: "{{ inventory_hostname }}"

# How to handle other lines that map a managed name to a different address. A change affects only what a playbook does.
# Choices: comment, fail.
hosts_conflicts: fail

# Path of the hosts file. A change applies in place; the previous file keeps its block.
hosts_path: /etc/hosts

# Whether to keep cloud-init from overwriting the block at each boot. A change applies in place.
hosts_cloud_init_managed: true
