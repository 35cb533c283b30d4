#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: nodes_info
short_description: "Internal: get the nodes with their pod subnets, or wait until they are ready"
description:
  - Runs on a control plane node. Returns only nodes of the inventory, and takes their addresses from there.
  - With dual stack, a second address that the inventory lacks comes from the Node.
options:
  nodes: {type: list, elements: dict, required: true, description: C(node_name) and addresses of all nodes.}
  pod_subnet: {type: str, required: true, description: Subnets of all pods. Two have a comma.}
  service_subnet: {type: str, default: "", description: Subnets of all Services. No node has an address in them.}
  expected: {type: list, elements: str, default: [], description: Names of the nodes to wait for. Not in check mode.}
  until:
    description:
      - V(subnet) waits until they have a pod subnet, and never fails.
      - V(next_hops) also waits for the second address of those that have two pod subnets and are not Ready.
      - V(ready) fails unless they become Ready. It then waits for their CoreDNS pods, and warns if these are late.
    type: str
    choices: [next_hops, ready, subnet]
    default: subnet
  timeout: {type: int, default: 60, description: Seconds for each wait.}
  default_network: {type: str, description: The pod network if the inventory names none. Fails if another one runs.}
  warn: {type: bool, default: false, description: Whether to warn about nodes that get no route.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the nodes
  quorum.kube.internal.nodes_info:
    nodes: [{node_name: node-1, address: 172.19.170.186}]
    pod_subnet: 10.244.0.0/16
"""

RETURN = r"""
nodes:
  description: The nodes, sorted by name. C(pod_cidr) has the valid pod subnets of a node, with a comma.
  returned: success
  type: list
  elements: dict
  sample: [{name: node-1, address: 172.19.170.186, second_address: "", pod_cidr: 10.244.3.0/24, not_ready_reason: ""}]
due_hooks: {type: dict, returned: success, description: The hook that an earlier run has left for each Node.}
tainted_control_plane: {type: list, returned: success, description: The Nodes with the taint of the control plane.}
untainted_control_plane: {type: list, returned: success, description: Those from which node_labels has only removed it.}
has_label_records: {type: bool, returned: success, description: Whether the role node_labels has made other changes.}
"""


from ...module_utils._module import run
from ...module_utils._nodes.host.info import work

ARGUMENT_SPEC = {
    "nodes": {"type": "list", "elements": "dict", "required": True},
    "pod_subnet": {"type": "str", "required": True},
    "service_subnet": {"type": "str", "default": ""},
    "expected": {"type": "list", "elements": "str", "default": []},
    "until": {"type": "str", "choices": ["next_hops", "ready", "subnet"], "default": "subnet"},
    "timeout": {"type": "int", "default": 60},
    "default_network": {"type": "str"},
    "warn": {"type": "bool", "default": False},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
