# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the score plugins, and select the best node. `numbers` are the indexes of the feasible nodes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from operator import add

from .framework import CycleState, Profile, ScorePlugin
from .plugins import (
    dynamic_resources,
    image_locality,
    inter_pod_affinity,
    node_affinity,
    node_resources_balanced_allocation,
    node_resources_fit,
    pod_topology_spread,
    taint_toleration,
    volume_binding,
)

# The order of pkg/scheduler/apis/config/v1/default_plugins.go.
SCORE_PLUGINS = (
    taint_toleration.SCORE,
    node_affinity.SCORE,
    node_resources_fit.SCORE,
    volume_binding.SCORE,
    pod_topology_spread.SCORE,
    inter_pod_affinity.SCORE,
    dynamic_resources.SCORE,
    node_resources_balanced_allocation.SCORE,
    image_locality.SCORE,
)
NodeScores = dict[str, dict[str, int]]


def scores_by_node(cycle: CycleState, numbers: Sequence[int]) -> NodeScores:
    """Return the normalized and weighted scores by node name and plugin, without plugins that skip the pod."""
    by_node: NodeScores = {cycle.cluster.names[number]: {} for number in numbers}
    if not numbers:
        return by_node
    for plugin, weight in _weighted_plugins(cycle.profile):
        raw = plugin.score(cycle, numbers)
        if raw is not None:
            scores = plugin.normalize([raw] * len(numbers) if isinstance(raw, int) else raw)
            for number, score in zip(numbers, scores):
                by_node[cycle.cluster.names[number]][plugin.name] = weight * score
    return by_node


def select_node(cycle: CycleState, numbers: Sequence[int]) -> int:
    """Return the first node with the highest total score. Upstream's selectHost breaks ties at random."""
    totals = _local_totals(cycle, numbers)
    for plugin, weight in _weighted_plugins(cycle.profile):
        scores = None if plugin.is_local else plugin.score(cycle, numbers)
        if isinstance(scores, list):
            distinct = list(set(scores))
            weighted = {raw: weight * score for raw, score in zip(distinct, plugin.normalize(distinct))}
            if len(weighted) > 1:
                totals = list(map(add, totals, map(weighted.__getitem__, scores)))
    return numbers[totals.index(max(totals))]


def _local_totals(cycle: CycleState, numbers: Sequence[int]) -> list[int]:
    """Return the total of the `is_local` plugins for each node. Nodes with equal resources are scored once."""
    profile = cycle.profile
    resources = {name for name, _weight in (*profile.strategy.resources, *profile.balanced_resources)}
    group_of = cycle.cluster.node_groups(tuple(sorted(resources)))
    groups = [group_of[number] for number in numbers]
    new_groups = set(groups).difference(cycle.group_scores)
    if new_groups:
        member_of = dict(zip(groups, numbers))
        members = [member_of[group] for group in new_groups]
        totals = [0] * len(members)
        for plugin, weight in _weighted_plugins(profile):
            scores = plugin.score(cycle, members) if plugin.is_local else None
            if isinstance(scores, list):
                totals = [total + weight * score for total, score in zip(totals, scores)]
        cycle.group_scores.update(zip(new_groups, totals))
    return list(map(cycle.group_scores.__getitem__, groups))


def _weighted_plugins(profile: Profile) -> Iterator[tuple[ScorePlugin, int]]:
    for plugin in SCORE_PLUGINS:
        if plugin.name not in profile.disabled_scores:
            yield plugin, profile.weights.get(plugin.name) or plugin.weight
