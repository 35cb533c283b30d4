#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: ssh_trust_revoked_keys
short_description: "Internal: revoke SSH keys on a host"
description:
  - Manages a block in the C(RevokedKeys) file of sshd, and validates the sshd configuration before a reload.
  - Revokes the managed authorized keys that no host uses, so it must run before
    M(quorum.kube.internal.ssh_trust_peers).
options:
  state: {type: str, choices: [present, absent], default: present, description: Whether revocation is enabled.}
  keys: {type: list, elements: str, default: [], description: Additional public keys to revoke.}
  path: {type: path, default: /etc/ssh/quorum_kube_revoked_keys, description: Text file of revoked keys.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.ssh_trust
  - quorum.kube.ssh_trust.identities
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Revoke the keys of removed hosts
  quorum.kube.internal.ssh_trust_revoked_keys:
    cluster: production
    hostname: "{{ inventory_hostname }}"
    hosts: "{{ ssh_trust_hosts }}"
    identities: "{{ identities }}"
"""

RETURN = r"""
revoked: {type: int, returned: success, description: Number of revoked keys.}
reloaded: {type: bool, returned: success, description: Whether sshd was reloaded.}
"""

from ...module_utils._module import run
from ...module_utils._ssh_trust.host.openssh import (
    IDENTITIES,
    OPTIONS,
)
from ...module_utils._ssh_trust.host.revoked_keys import work

ARGUMENT_SPEC = {
    **OPTIONS,
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "identities": IDENTITIES,
    "keys": {"type": "list", "elements": "str", "default": [], "no_log": False},
    "path": {"type": "path", "default": "/etc/ssh/quorum_kube_revoked_keys"},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
