# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""DynamicResources: which devices a node has is known to their drivers alone; a pod with claims stays unknown."""

from __future__ import annotations

from ..ask import CycleState
from ..cluster.node_set import NodeSet
from ..framework import SUCCESS, FilterPlugin, FilterResult


def judge(ask: CycleState, nodes: NodeSet) -> FilterResult:
    claims = ask.shape.resource_claims
    if not claims or not ask.gates.enabled("DynamicResourceAllocation"):
        return SUCCESS
    return FilterResult(unknown=nodes, missing=tuple(f"devices for the resource claim {name}" for name in claims))


CHECK = FilterPlugin("DynamicResources", judge)
