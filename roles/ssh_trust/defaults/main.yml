---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# Cluster name for key comments and the default key file.
ssh_trust_cluster_name: kubernetes

# Required. All hosts of the mesh, including those outside --limit. A change applies in place. Keys: name, aliases,
# addresses, port, control_plane.
ssh_trust_hosts: []

# Name of the current host in ssh_trust_hosts. A change is refused, because it must name this host; leave it to the
# playbooks.
ssh_trust_hostname: "{{ inventory_hostname }}"

# Whether the control plane nodes, the first host, every host, or only the listed pairs can log in. With full, root on
# any worker node is root on the whole cluster. A change applies in place. Choices: from_control_plane, from_first,
# full, pairs.
ssh_trust_mesh: from_control_plane

# Allowed logins with ssh_trust_mesh=pairs. A change applies in place. Keys: source, target.
ssh_trust_pairs: []

# User on both ends of a login. If empty, root, or ansible_user where sshd rejects root. A change applies in place; the
# previous key stays.
ssh_trust_user: ""

# Path of the private key, relative to the home directory. Empty means .ssh/quorum_<cluster>. A change applies in place;
# the previous key stays.
ssh_trust_key_file: ""

# Type of new keys. Rotate the keys to change existing ones. A change applies only to later keys. Choices: ed25519, rsa.
ssh_trust_key_type: ed25519

# Length of new RSA keys, at least 3072. A change applies only to later keys.
ssh_trust_key_bits: 4096

# Options of each managed key in authorized_keys. The default allows no forwarding. A change applies in place.
ssh_trust_authorized_options: [restrict, pty]

# Whether a key works only from the addresses of its host. A change applies in place.
ssh_trust_authorized_from_addresses: true

# Whether to add the keys of removed hosts and replaced keys to the RevokedKeys file of sshd. A change applies in place.
ssh_trust_revocation: false

# Additional public keys to revoke. Requires ssh_trust_revocation=true. A change applies in place.
ssh_trust_revoked_keys: []

# Path of the RevokedKeys file. If sshd already uses one in text format, set its path. A change applies in place.
ssh_trust_revoked_keys_path: /etc/ssh/quorum_kube_revoked_keys

# Whether to generate new keys. Each old key is removed after its replacement works. A change affects only what a
# playbook does.
ssh_trust_rotate: false

# Whether to test all logins at the end. A change affects only what a playbook does.
ssh_trust_verify: true
