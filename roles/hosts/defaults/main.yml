---
# Who is in the block of every host, complete even when the run is limited. See the module quorum.kube.hosts_file for the keys.
#   - {name: master-1, addresses: [172.19.170.183, "fd00::183"], aliases: [etcd-1]}
#   - {name: api.k8s.example.com, addresses: [172.19.170.100], type: endpoint}
hosts_entries: []

# The domain of the hosts: the canonical name is the host's name with it. Empty: names are as given.
hosts_domain: ""

# Which entry this host is; its names are taken off loopback lines. Empty: none.
hosts_hostname: "{{ inventory_hostname }}"

# What becomes of lines outside the block with a name of the block at another address: "fail" names them all, "comment" takes the names off.
hosts_conflicts: fail

# The file. A container's bind-mounted file is written in place.
hosts_path: /etc/hosts

# Whether cloud-init is kept from rendering the file anew at each boot.
hosts_cloud_init_managed: true

# Hosts of the cluster that the run leaves out, because of --limit. They are named at the end, with the command that updates them.
hosts_excluded_hosts: []

# Whether the hosts that the run leaves out are written as well, by delegation. Off, because --limit promises to touch no other host.
hosts_update_excluded_hosts: false

# The command that updates them, as it is shown.
hosts_update_command: ansible-playbook quorum.kube.hosts
