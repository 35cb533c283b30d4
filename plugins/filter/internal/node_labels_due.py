# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `node_labels_due`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: node_labels_due
short_description: "Internal: decide whether the role node_labels can have work"
description: False if nothing is declared, nothing is left to remove, and the control plane has the right taints.
positional: node_list, new_nodes
options:
  _input: {type: list, elements: dict, required: true, description: The result of the filter C(declared_nodes).}
  node_list: {type: dict, required: true, description: The result of C(nodes_info). Empty if it has not run.}
  new_nodes: {type: list, elements: str, required: true, description: The Nodes that have joined in this run.}
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Show whether the role must run
  ansible.builtin.debug:
    msg: "{{ [] | quorum.kube.internal.node_labels_due({}, []) }}"
"""

RETURN = r"""
_value: {type: bool, description: Whether the role must run.}
"""

from collections.abc import Mapping, Sequence
from typing import Any


def node_labels_due(nodes: Sequence[Mapping[str, Any]], node_list: Mapping[str, Any], new_nodes: Sequence[str]) -> bool:
    has_declarations = any(node["labels"] or node["annotations"] or node["taints"] for node in nodes)
    if has_declarations or node_list.get("has_label_records", True):
        return True
    schedulable = {node["name"] for node in nodes if node["absent_taints"]}
    # A new node has no taint to remove, but needs the record that restores it later.
    loses_taint = schedulable.intersection([*new_nodes, *node_list.get("tainted_control_plane", ())])
    gets_taint = set(node_list.get("untainted_control_plane", ())) - schedulable
    return bool(loses_taint or gets_taint)


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"node_labels_due": node_labels_due}
