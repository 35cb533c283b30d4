# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: routed_network
short_description: "Internal: build the files of the routed pod network"
author: The quorum.kube authors (@quorum-kube)
description: Returns the bridge, routes and masquerading rules of a node. Fails if the node has no pod subnet.
positional: name, pod_subnet, service_subnet
options:
  _input: {type: dict, required: true, description: Output of C(kubectl get nodes --output=json).}
  name: {type: str, required: true, description: Name of the node.}
  pod_subnet: {type: str, required: true, description: Subnet of all pods.}
  service_subnet: {type: str, required: true, description: Subnet of all Services.}
"""

EXAMPLES = r"""
- name: Show the routes of a host
  ansible.builtin.debug:
    msg: "{{ (nodes | quorum.kube.routed_network('node-1', '10.244.0.0/16', '10.96.0.0/16')).routes }}"
"""

RETURN = r"""
_value: {type: dict, description: "C(conflist) for CNI, C(routes) for C(ip -batch), and C(rules) for C(nft)."}
"""

from collections.abc import Mapping
from typing import Any

from ..module_utils._cluster.routed import parse_nodes, routed_network


def routed_network_files(
    node_list: Mapping[str, Any], name: str, pod_subnet: str, service_subnet: str
) -> dict[str, str]:
    return routed_network(parse_nodes(node_list), name, pod_subnet, service_subnet)


class FilterModule:
    def filters(self) -> dict[str, Any]:
        return {"routed_network": routed_network_files}
