# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""NodeName: a pod with spec.nodeName runs only on that node (plugins/nodename)."""

from __future__ import annotations

from ..cluster.node_set import NodeSet
from ..framework import (
    ALL_NODES,
    SUCCESS,
    CycleState,
    FilterPlugin,
    FilterResult,
    PreFilterResult,
    Status,
    unschedulable,
)

REASON = "node(s) didn't match the requested node name"


def pre_filter(cycle: CycleState) -> PreFilterResult:
    """Since 1.37, evaluate only the named node."""
    name = cycle.pod_info.node_name
    if not name or not cycle.gates.has("filter order starts with the node name"):
        return ALL_NODES
    return PreFilterResult(nodes=cycle.cluster.with_names([name]))


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    name = cycle.pod_info.node_name
    return unschedulable(Status(REASON, nodes & ~cycle.cluster.with_names([name]))) if name else SUCCESS


FILTER = FilterPlugin("NodeName", filter_nodes, pre_filter)
