# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""TaintToleration: NoSchedule and NoExecute taints filter, PreferNoSchedule taints score (plugins/tainttoleration)."""

from __future__ import annotations

from collections.abc import Sequence

from ...api.objects import PREFER_NO_SCHEDULE
from ..cluster.node_set import NodeSet, node_numbers
from ..framework import (
    MAX_NODE_SCORE,
    CycleState,
    FilterPlugin,
    FilterResult,
    PluginScores,
    ScorePlugin,
    Status,
    default_normalize,
    unschedulable,
)

REASON = "node(s) had untolerated taint(s)"
REASON_WITH_TAINT = "node(s) had untolerated taint {{{key}: {value}}}"


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    """Reject tainted nodes. Up to 1.34.1, the reason names the first untolerated taint of the node."""
    if cycle.gates.has("taint failures are counted without the taint"):
        return unschedulable(Status(REASON, nodes & cycle.untolerated_nodes))
    by_reason: dict[str, NodeSet] = {}
    for taint, tainted in cycle.untolerated_taints.items():
        reason = REASON_WITH_TAINT.format(key=taint.key, value=taint.value)
        by_reason[reason] = by_reason.get(reason, 0) | (tainted & nodes)
    return unschedulable(*(Status(reason, tainted) for reason, tainted in by_reason.items()))


def score(cycle: CycleState, numbers: Sequence[int]) -> PluginScores:
    counts = cycle.cached(_untolerated_counts)
    return [counts.get(number, 0) for number in numbers] if counts else 0


def _untolerated_counts(cycle: CycleState) -> dict[int, int]:
    counts: dict[int, int] = {}
    for taints, nodes in cycle.cluster.tainted.items():
        count = sum(taint.effect == PREFER_NO_SCHEDULE and not cycle.tolerates(taint) for taint in taints)
        if count:
            counts.update(dict.fromkeys(node_numbers(nodes), count))
    return counts


def normalize(scores: list[int]) -> list[int]:
    return [MAX_NODE_SCORE - share for share in default_normalize(scores)]


FILTER = FilterPlugin("TaintToleration", filter_nodes)
SCORE = ScorePlugin("TaintToleration", 3, score, normalize)
