#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: ssh_trust_key
short_description: "Internal: create or rotate the SSH key pair of a host"
description:
  - Creates a key pair if the host logs in to other hosts, and otherwise removes it. The private key stays on the host.
  - To rotate it, O(stage=next) creates a second pair, and O(stage=promote) replaces the first pair with it.
  - Fails before it changes anything if sshd would reject the logins of other hosts.
options:
  state: {type: str, choices: [present, absent], default: present, description: V(absent) removes all managed pairs.}
  stage: {type: str, choices: [keep, next, promote], default: keep, description: Step of a rotation.}
  type: {type: str, choices: [ed25519, rsa], default: ed25519, description: Type of a new key.}
  bits: {type: int, default: 4096, description: Length of a new RSA key.}
attributes:
  diff_mode:
    support: none
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.ssh_trust
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Generate the SSH key pair
  quorum.kube.internal.ssh_trust_key:
    cluster: production
    hostname: "{{ inventory_hostname }}"
    hosts: "{{ ssh_trust_hosts }}"
"""

RETURN = r"""
identity:
  description: Public keys and SSH port, as an element of O(quorum.kube.internal.ssh_trust_peers#module:identities).
  returned: with O(state=present)
  type: dict
revokes: {type: bool, returned: with O(state=present), description: Whether sshd may have a C(RevokedKeys) file.}
"""


from ...module_utils._module import run
from ...module_utils._ssh_trust.host.key import work
from ...module_utils._ssh_trust.host.openssh import (
    OPTIONS,
)

ARGUMENT_SPEC = {
    **OPTIONS,
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "stage": {"type": "str", "choices": ["keep", "next", "promote"], "default": "keep"},
    "type": {"type": "str", "choices": ["ed25519", "rsa"], "default": "ed25519"},
    "bits": {"type": "int", "default": 4096},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
