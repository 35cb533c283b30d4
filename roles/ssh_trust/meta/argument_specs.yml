---
argument_specs:
  main:
    short_description: Set up SSH logins between hosts
    description:
      - Generates a key pair on each host, distributes public keys and host keys, and tests the logins.
      - The other entry points also read these options.
    author: The quorum.kube authors
    options:
      ssh_trust_cluster_name:
        description: Cluster name for key comments and the default key file.
        type: str
        default: kubernetes
      ssh_trust_hosts:
        description: Required. All hosts of the mesh, including those outside C(--limit). A change applies in place.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: Inventory name of the host.
            type: str
            required: true
          aliases:
            description: Additional names, such as the fully qualified one.
            type: list
            elements: str
          addresses:
            description: IP addresses. Logins by name use the first.
            type: list
            elements: str
            required: true
          port:
            description: SSH port. Defaults to the port in the host's sshd configuration.
            type: int
          control_plane:
            description: Whether the host is a control plane node.
            type: bool
      ssh_trust_hostname:
        description: Name of the current host in O(ssh_trust_hosts).
          A change is refused, because it must name this host; leave it to the playbooks.
        type: str
        default: "{{ inventory_hostname }}"
      ssh_trust_mesh:
        description: >-
          Whether the control plane nodes, the first host, every host, or only the listed pairs can log in. With
          V(full), root on any worker node is root on the whole cluster. A change applies in place.
        type: str
        choices: [from_control_plane, from_first, full, pairs]
        default: from_control_plane
      ssh_trust_pairs:
        description: Allowed logins with O(ssh_trust_mesh=pairs). A change applies in place.
        type: list
        elements: dict
        default: []
        options:
          source:
            description: Host that logs in.
            type: str
            required: true
          target:
            description: Host that accepts the login.
            type: str
            required: true
      ssh_trust_user:
        description: User on both ends of a login. If empty, root, or C(ansible_user) where sshd rejects root.
          A change applies in place; the previous key stays.
        type: str
        default: ""
      ssh_trust_key_file:
        description: Path of the private key, relative to the home directory. Empty means C(.ssh/quorum_<cluster>).
          A change applies in place; the previous key stays.
        type: str
        default: ""
      ssh_trust_key_type:
        description: Type of new keys. Rotate the keys to change existing ones. A change applies only to later keys.
        type: str
        choices: [ed25519, rsa]
        default: ed25519
      ssh_trust_key_bits:
        description: Length of new RSA keys, at least 3072. A change applies only to later keys.
        type: int
        default: 4096
      ssh_trust_authorized_options:
        description: Options of each managed key in C(authorized_keys). The default allows no forwarding.
          A change applies in place.
        type: list
        elements: str
        default: [restrict, pty]
      ssh_trust_authorized_from_addresses:
        description: Whether a key works only from the addresses of its host. A change applies in place.
        type: bool
        default: true
      ssh_trust_revocation:
        description: Whether to add the keys of removed hosts and replaced keys to the C(RevokedKeys) file of sshd.
          A change applies in place.
        type: bool
        default: false
      ssh_trust_revoked_keys:
        description: Additional public keys to revoke. Requires O(ssh_trust_revocation=true). A change applies in place.
        type: list
        elements: str
        default: []
      ssh_trust_revoked_keys_path:
        description: Path of the C(RevokedKeys) file. If sshd already uses one in text format, set its path.
          A change applies in place.
        type: path
        default: /etc/ssh/quorum_kube_revoked_keys
      ssh_trust_rotate:
        description: Whether to generate new keys. Each old key is removed after its replacement works.
          A change affects only what a playbook does.
        type: bool
        default: false
      ssh_trust_verify:
        description: Whether to test all logins at the end. A change affects only what a playbook does.
        type: bool
        default: true
  uninstall:
    short_description: Remove SSH logins between hosts
    description: Removes the managed key pairs, authorized keys, known hosts, client settings and revoked keys.
    author: The quorum.kube authors
