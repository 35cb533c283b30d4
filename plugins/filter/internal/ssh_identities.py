# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `ssh_identities`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: ssh_identities
short_description: "Internal: get the SSH keys of the hosts under their inventory names"
description: Omits the hosts that have returned no identity, and every value that is not a public key or a port.
options:
  _input: {type: dict, required: true, description: Result of M(quorum.kube.internal.ssh_trust_key) by inventory name.}
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Show the keys of this host
  ansible.builtin.debug:
    msg: "{{ {inventory_hostname: key_result} | quorum.kube.internal.ssh_identities }}"
"""

RETURN = r"""
_value: {type: dict, description: The entries for C(identities) of M(quorum.kube.internal.ssh_trust_peers) by name.}
"""

from typing import Any

from ...module_utils._ssh_trust.ssh_lines import named_identities


def ssh_identities(results: dict[str, Any]) -> dict[str, dict[str, Any]]:
    return {identity["name"]: identity for identity in named_identities(results)}


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"ssh_identities": ssh_identities}
