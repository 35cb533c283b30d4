#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: network_policy_service
short_description: "Internal: install or remove the service that enforces NetworkPolicy on a node"
description:
  - The service compiles the policies into an nftables table for the built-in pod network. It runs without Ansible.
  - After a start, waits until the rules are current. A removal also deletes the table.
options:
  enabled: {type: bool, default: true, description: Whether the host has the service.}
  node_name: {type: str, description: Name of the node. Required with O(enabled=true).}
  subnet:
    type: str
    description: Subnet of the node's pods, or one of each IP family with a comma. Required with O(enabled=true).
  timeout: {type: int, default: 60, description: Seconds to wait for current rules.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Start the service that enforces NetworkPolicy
  quorum.kube.internal.network_policy_service:
    node_name: node-1
    subnet: 10.244.3.0/24
"""

RETURN = r"""
written: {type: list, elements: str, returned: with O(enabled=true), description: Configuration files that changed.}
"""


from typing import Any

from ...module_utils._module import run
from ...module_utils._network_policy.host.unit import work

ARGUMENT_SPEC = {
    "enabled": {"type": "bool", "default": True},
    "node_name": {"type": "str"},
    "subnet": {"type": "str"},
    "timeout": {"type": "int", "default": 60},
}
CONSTRAINTS: dict[str, Any] = {"required_if": [("enabled", True, ("node_name", "subnet"))]}


def main() -> None:
    run(work, ARGUMENT_SPEC, **CONSTRAINTS)


if __name__ == "__main__":
    main()
