---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Who is in the block of every host, complete even when the run is limited. Keys: name, addresses, aliases, type.
hosts_entries: []

# The domain of the hosts. Empty when names are as given.
hosts_domain: ""

# Which entry this host is.
hosts_hostname: "{{ inventory_hostname }}"

# What becomes of lines outside the block with a name of the block at another address. Choices: comment, fail.
hosts_conflicts: fail

# The file.
hosts_path: /etc/hosts

# Whether cloud-init is kept from rendering the file anew at each boot.
hosts_cloud_init_managed: true

# Hosts of the cluster that the run leaves out.
hosts_excluded_hosts: []

# Whether the hosts that the run leaves out are written as well, by delegation.
hosts_update_excluded_hosts: false

# The command that updates the hosts that the run leaves out.
hosts_update_command: "ansible-playbook quorum.kube.hosts"
