#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: ssh_trust_peers
short_description: "Internal: manage the authorized keys, known hosts and SSH client settings of a host"
description:
  - Manages blocks in C(authorized_keys) and C(/etc/ssh/ssh_known_hosts), and a drop-in in C(/etc/ssh/ssh_config.d).
  - A host that is missing from O(identities) keeps its lines. A host that is missing from O(hosts) loses them.
options:
  state: {type: str, choices: [present, absent], default: present, description: Whether the blocks and drop-in exist.}
  authorized_options: {type: list, elements: str, default: [], description: Options of each authorized key.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.ssh_trust
  - quorum.kube.ssh_trust.identities
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Configure the SSH peers
  quorum.kube.internal.ssh_trust_peers:
    cluster: production
    hostname: "{{ inventory_hostname }}"
    hosts: "{{ ssh_trust_hosts }}"
    identities: "{{ identities }}"
"""

RETURN = r"""
written: {type: dict, returned: if files were written, description: How each file was written.}
not_contacted: {type: list, elements: str, returned: with O(state=present), description: Hosts without an identity.}
"""


from ...module_utils._module import run
from ...module_utils._ssh_trust.host.openssh import (
    IDENTITIES,
    OPTIONS,
)
from ...module_utils._ssh_trust.host.peers import work

ARGUMENT_SPEC = {
    **OPTIONS,
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "identities": IDENTITIES,
    "authorized_options": {"type": "list", "elements": "str", "default": []},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
