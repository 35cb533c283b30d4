# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""NodeAffinity: nodeSelector, node affinity, and the addedAffinity of the profile (plugins/nodeaffinity)."""

from __future__ import annotations

from collections.abc import Sequence

from ..cluster.node_set import NodeSet, node_numbers
from ..cluster.terms import PREFERRED, affinity_of
from ..framework import (
    ALL_NODES,
    CycleState,
    FilterPlugin,
    FilterResult,
    PluginScores,
    PreFilterResult,
    ScorePlugin,
    Status,
    default_normalize,
    unschedulable,
)

REASON = "node(s) didn't match Pod's node affinity/selector"
REASON_ENFORCED = "node(s) didn't match scheduler-enforced node affinity"
REASON_CONFLICT = "pod affinity terms conflict"


def pre_filter(cycle: CycleState) -> PreFilterResult:
    """If every term selects nodes with `metadata.name In`, evaluate only those nodes."""
    if not cycle.pod_info.required_nodes:
        return ALL_NODES
    names: set[str] = set()
    for term in cycle.pod_info.required_nodes:
        allowed = [set(values) for key, operator, values in term.fields if key == "metadata.name" and operator == "In"]
        if not allowed:
            return ALL_NODES
        names |= set.intersection(*allowed)
    return PreFilterResult(nodes=cycle.cluster.with_names(names)) if names else PreFilterResult(REASON_CONFLICT)


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    added = cycle.profile.added_affinity
    allowed = nodes if added is None else nodes & cycle.cluster.in_any_term(added)
    return unschedulable(Status(REASON_ENFORCED, nodes & ~allowed), Status(REASON, allowed & ~cycle.selected_nodes))


def score(cycle: CycleState, numbers: Sequence[int]) -> PluginScores:
    """Add up the weights of the preferred terms that each node matches."""
    if not (affinity_of(cycle.pod_info.spec, "nodeAffinity").get(PREFERRED) or cycle.profile.added_preferences):
        return None
    weights = cycle.cached(_weights)
    return [weights.get(number, 0) for number in numbers]


def _weights(cycle: CycleState) -> dict[int, int]:
    weights: dict[int, int] = {}
    for weight, term in (*cycle.profile.added_preferences, *cycle.pod_info.preferred_nodes):
        for number in node_numbers(cycle.cluster.in_term(term)):
            weights[number] = weights.get(number, 0) + weight
    return weights


FILTER = FilterPlugin("NodeAffinity", filter_nodes, pre_filter)
SCORE = ScorePlugin("NodeAffinity", 2, score, default_normalize)
