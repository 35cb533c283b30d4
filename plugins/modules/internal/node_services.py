#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: node_services
short_description: "Internal: stop a host from serving clients, or wait until it serves them again"
description:
  - V(stopped) releases the VIP, stops the kubelet and shuts the control plane down gracefully. etcd keeps running,
    because an API server without its etcd member would accept requests and let them hang. A reboot undoes all of it.
  - V(started) starts the enabled services of the cluster. On a node, it waits for the control plane, a new heartbeat
    and working Services, because the Node can still be Ready from before a reboot.
options:
  state: {type: str, choices: [started, stopped], required: true, description: Desired state.}
  node_name: {type: str, description: Name of the Node. Required on a node with O(state=started).}
  service_subnet: {type: str, default: "", description: Service subnets as one text. Empty skips their test.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Move the clients to other hosts
  quorum.kube.internal.node_services:
    state: stopped
"""

RETURN = r"""
services: {type: list, elements: str, returned: success, description: What was stopped or started., sample: [kubelet]}
"""


from ...module_utils._module import run
from ...module_utils._nodes.host.services import work

ARGUMENT_SPEC = {
    "state": {"type": "str", "choices": ["started", "stopped"], "required": True},
    "node_name": {"type": "str"},
    "service_subnet": {"type": "str", "default": ""},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
