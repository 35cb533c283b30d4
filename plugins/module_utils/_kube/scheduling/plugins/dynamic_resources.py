# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""DynamicResources: only the drivers know the devices of a node, so a pod with resource claims is unknown."""

from __future__ import annotations

from collections.abc import Sequence

from ..cluster.node_set import NodeSet
from ..framework import SUCCESS, CycleState, FilterPlugin, FilterResult, PluginScores, ScorePlugin


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    claims = cycle.pod_info.resource_claims
    if not claims or not cycle.gates.enabled("DynamicResourceAllocation"):
        return SUCCESS
    return FilterResult(unknown=nodes, missing=[f"devices for the resource claim {name}" for name in claims])


def score(cycle: CycleState, _numbers: Sequence[int]) -> PluginScores:
    enabled = cycle.gates.enabled("DynamicResourceAllocation") and cycle.gates.has("dynamic resources score")
    return 0 if enabled else None


FILTER = FilterPlugin("DynamicResources", filter_nodes)
SCORE = ScorePlugin("DynamicResources", 2, score)
