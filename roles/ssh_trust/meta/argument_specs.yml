---
argument_specs:
  main:
    short_description: Let the hosts log in to each other
    description:
      - Makes a key for each host, has the others authorize it, writes host keys and client settings, and tries every login.
    author: The quorum.kube authors
    options: &options
      ssh_trust_cluster_name:
        description: The cluster's name, in the comment of every key and in the name of the key file.
        type: str
        default: kubernetes
      ssh_trust_hosts:
        description: Every host of the mesh, complete even when the run is limited.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: The name by which the others call it.
            type: str
            required: true
          aliases:
            description: Further names.
            type: list
            elements: str
          addresses:
            description: Its addresses.
            type: list
            elements: str
            required: true
          port:
            description: The port of its sshd, where it is not the one that sshd names.
            type: int
      ssh_trust_hostname:
        description: Which of the hosts this one is.
        type: str
        default: "{{ inventory_hostname }}"
      ssh_trust_mesh:
        description: Who logs in to whom.
        type: str
        choices: [from_first, full, pairs]
        default: full
      ssh_trust_pairs:
        description: The logins of the mesh V(pairs).
        type: list
        elements: dict
        default: []
        options:
          source:
            description: The host that logs in.
            type: str
            required: true
          target:
            description: The host that is logged in to.
            type: str
            required: true
      ssh_trust_user:
        description: Whose login it is, on every host.
        type: str
        default: root
      ssh_trust_key_file:
        description: The private key, below the user's home folder. Empty is C(.ssh/quorum_<cluster>).
        type: str
        default: ""
      ssh_trust_key_type:
        description: The kind of new keys.
        type: str
        choices: [ed25519, rsa]
        default: ed25519
      ssh_trust_key_bits:
        description: The length of a new RSA key, 3072 or more.
        type: int
        default: 4096
      ssh_trust_authorized_options:
        description: Options on each line of ours in the authorized keys.
        type: list
        elements: str
        default: []
      ssh_trust_authorized_from_addresses:
        description: Whether a key is good from its host's addresses only.
        type: bool
        default: false
      ssh_trust_revocation:
        description: Whether sshd refuses the keys of hosts that are gone and keys that were rotated out.
        type: bool
        default: false
      ssh_trust_revoked_keys:
        description: Public keys that are revoked as well.
        type: list
        elements: str
        default: []
      ssh_trust_revoked_keys_path:
        description: The file of revoked keys.
        type: path
        default: /etc/ssh/quorum_kube_revoked_keys
      ssh_trust_rotate:
        description: Makes new keys and drops the old ones once the new ones work.
        type: bool
        default: false
      ssh_trust_verify:
        description: Whether every login is tried at the end.
        type: bool
        default: true
      ssh_trust_verify_timeout_seconds:
        description: Seconds until a host that does not answer is given up.
        type: int
        default: 5
      ssh_trust_excluded_hosts:
        description: Hosts of the mesh that the run leaves out.
        type: list
        elements: str
        default: []
      ssh_trust_update_command:
        description: The command that updates the hosts that the run leaves out.
        type: str
        default: ansible-playbook quorum.kube.ssh_trust
  uninstall:
    short_description: Take the trust away
    description:
      - Removes the host's key pairs, its lines in the authorized keys and the known hosts, the client's settings and the revocation.
    author: The quorum.kube authors
    options: *options
