# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options that the modules of the role `ssh_trust` share."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  cluster: {type: str, default: "", description: Cluster name for key comments and the default key file.}
  hostname: {type: str, default: "", description: Name of the current host in O(hosts).}
  hosts:
    description:
      - All hosts of the mesh, including those outside C(--limit).
      - Unless keys are revoked, the current host, its sources and its targets are enough.
    type: list
    elements: dict
    default: []
    suboptions:
      name: {type: str, required: true, description: Hostname.}
      aliases: {type: list, elements: str, default: [], description: Additional names.}
      addresses: {type: list, elements: str, required: true, description: IP addresses. Logins by name use the first.}
      port: {type: int, description: SSH port. Defaults to the port in the host's sshd configuration.}
      control_plane: {type: bool, default: false, description: Whether the host is a control plane node.}
  mesh:
    description: Which hosts log in to which.
    type: str
    choices: [from_control_plane, from_first, full, pairs]
    default: from_control_plane
  pairs:
    description: Allowed logins with O(mesh=pairs).
    type: list
    elements: dict
    default: []
    suboptions:
      source: {type: str, required: true, description: Host that logs in.}
      target: {type: str, required: true, description: Host that accepts the login.}
  authorized_from_addresses: {type: bool, default: true, description: Whether a key works only from its host.}
  user: {type: str, default: "", description: User on both ends of a login. Empty is root unless sshd rejects root.}
  login_user: {type: str, default: root, description: User that replaces a rejected root.}
  key_file: {type: str, default: "", description: Private key in the home directory. Empty is C(.ssh/quorum_<cluster>).}
requirements:
  - OpenSSH
  - root on the host
"""

    IDENTITIES = r"""
options:
  identities:
    description: Results of M(quorum.kube.internal.ssh_trust_key) on the hosts that this run contacted.
    type: list
    elements: dict
    default: []
    suboptions:
      name: {type: str, required: true, description: Hostname.}
      public_keys: {type: list, elements: str, default: [], description: Public keys of the user.}
      host_keys: {type: list, elements: str, default: [], description: Public keys of sshd.}
      port: {type: int, description: Port of sshd.}
"""
