---
# The cluster's name. It is in the comment of every key of ours and in the name of the key file.
ssh_trust_cluster_name: kubernetes

# Every host of the mesh, complete even when the run is limited. The first address is where the host's names lead.
#   - {name: master-1, aliases: [master-1.k8s.example.com], addresses: [172.19.170.183], port: 22}
ssh_trust_hosts: []

# Which of them this host is.
ssh_trust_hostname: "{{ inventory_hostname }}"

# Who logs in to whom: "full" is everyone to everyone, "from_first" the first host to all others, "pairs" what ssh_trust_pairs says.
ssh_trust_mesh: full

# The logins of the mesh "pairs".
#   - {source: master-1, target: node-1}
ssh_trust_pairs: []

# Whose login it is, on every host. The user must exist.
ssh_trust_user: root

# The private key, below the user's home folder. Empty: .ssh/quorum_<cluster>.
ssh_trust_key_file: ""

# The kind of new keys: ed25519 or rsa, and the length of an RSA key (3072 or more). Existing keys are changed by rotation only.
ssh_trust_key_type: ed25519
ssh_trust_key_bits: 4096

# Options on each line of ours in the authorized keys, such as restrict or no-agent-forwarding. A command still runs with any of these.
ssh_trust_authorized_options: []

# Whether a key is good from its host's addresses only.
ssh_trust_authorized_from_addresses: false

# Whether sshd refuses, on every host, the keys of hosts that are gone and keys that were rotated out, wherever else they may stand.
ssh_trust_revoked_keys: false

# Public keys that are revoked as well.
ssh_trust_revoked_keys: []

# The file of revoked keys. Where sshd already reads a file of lines, give that one.
ssh_trust_revoked_keys_path: /etc/ssh/quorum_kube_revoked_keys

# Makes new keys: authorized beside the old ones, tried, and only then in their place. Give it on the command line (-e ssh_trust_rotate=true).
ssh_trust_rotate: false

# Whether every login is tried at the end. A login between two hosts of the run that fails ends the run.
ssh_trust_verify: true

# Seconds until a host that does not answer is given up.
ssh_trust_verify_timeout_seconds: 5

# Hosts of the mesh that the run leaves out, because of --limit. They are named at the end, with the command that updates them.
ssh_trust_excluded_hosts: []

# The command that updates them, as it is shown.
ssh_trust_update_command: ansible-playbook quorum.kube.ssh_trust
