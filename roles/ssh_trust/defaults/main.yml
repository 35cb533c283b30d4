---
# Generated from meta/argument_specs.yml. Edit that file and run `make defaults`.

# The cluster's name, in the comment of every key and in the name of the key file.
ssh_trust_cluster_name: kubernetes

# Every host of the mesh, complete even when the run is limited. Keys: name, aliases, addresses, port.
ssh_trust_hosts: []

# Which of the hosts this one is.
ssh_trust_hostname: "{{ inventory_hostname }}"

# Who logs in to whom. Choices: from_first, full, pairs.
ssh_trust_mesh: full

# The logins of the mesh pairs. Keys: source, target.
ssh_trust_pairs: []

# Whose login it is, on every host.
ssh_trust_user: root

# The private key, below the user's home folder. Empty is .ssh/quorum_<cluster>.
ssh_trust_key_file: ""

# The kind of new keys. Choices: ed25519, rsa.
ssh_trust_key_type: ed25519

# The length of a new RSA key, 3072 or more.
ssh_trust_key_bits: 4096

# Options on each line of ours in the authorized keys.
ssh_trust_authorized_options: []

# Whether a key is good from its host's addresses only.
ssh_trust_authorized_from_addresses: false

# Whether sshd refuses the keys of hosts that are gone and keys that were rotated out.
ssh_trust_revocation: false

# Public keys that are revoked as well.
ssh_trust_revoked_keys: []

# The file of revoked keys.
ssh_trust_revoked_keys_path: /etc/ssh/quorum_kube_revoked_keys

# Makes new keys and drops the old ones once the new ones work.
ssh_trust_rotate: false

# Whether every login is tried at the end.
ssh_trust_verify: true

# Seconds until a host that does not answer is given up.
ssh_trust_verify_timeout_seconds: 5

# Hosts of the mesh that the run leaves out.
ssh_trust_excluded_hosts: []

# The command that updates the hosts that the run leaves out.
ssh_trust_update_command: "ansible-playbook quorum.kube.ssh_trust"
