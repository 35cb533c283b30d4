# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `declared_nodes`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: declared_nodes
short_description: Get the labels, annotations and taints that the inventory declares for each node
author:
  - The quorum.kube authors (@quorum-kube)
description:
  - Converts the C(kube_node_*) variables of the hosts in C(kube_control_plane) and C(kube_node).
  - Declares the control plane taint absent if C(kube_control_plane_schedulable) is true, which is the default for a
    host in both groups, and for the only node of a cluster that the collection creates.
  - Fails with all invalid values at once.
positional: groups, hosts
options:
  _input:
    description: The variable C(hostvars).
    type: dict
    required: true
  groups:
    description: The variable C(groups).
    type: dict
    required: true
  hosts:
    description: Hosts to return, by default all. The other hosts are still validated.
    type: list
    elements: str
seealso:
  - module: quorum.kube.node_labels
"""

EXAMPLES = r"""
- name: Update the nodes from the inventory
  quorum.kube.node_labels:
    nodes: "{{ hostvars | quorum.kube.declared_nodes(groups) }}"
    owner: inventory
    kubeconfig: "{{ kube_admin_kubeconfig }}"
"""

RETURN = r"""
_value:
  description: Value for O(quorum.kube.node_labels#module:nodes), in inventory order.
  type: list
  elements: dict
"""

from ..plugin_utils._cluster.inventory.nodes import declared_nodes


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"declared_nodes": declared_nodes}
