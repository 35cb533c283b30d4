# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""NodeResourcesBalancedAllocation: prefer nodes whose resources fill up evenly (plugins/noderesources)."""

from __future__ import annotations

from collections.abc import Sequence
from math import sqrt

from ...resources.resource_names import CPU, EPHEMERAL_STORAGE, MEMORY
from ..framework import MAX_NODE_SCORE, CycleState, PluginScores, ScorePlugin

NEUTRAL_SCORE = MAX_NODE_SCORE // 2


def score(cycle: CycleState, numbers: Sequence[int]) -> PluginScores:
    """Score the balance with the pod or, since 1.36, how much the pod improves it. Skip a pod without requests."""
    requests = cycle.pod_info.requests
    if not any(requests.get(resource) for resource, _weight in cycle.profile.balanced_resources):
        return None
    columns = [
        (cycle.cluster.allocatable(resource).amounts, cycle.cluster.free(resource).amounts, requests.get(resource, 0))
        for resource, _weight in cycle.profile.balanced_resources
        if requests.get(resource) or resource in (CPU, MEMORY, EPHEMERAL_STORAGE)
    ]
    relative = cycle.gates.has("balanced allocation scores the improvement")
    scores = []
    for number in numbers:
        before, after = [], []
        for allocatable, free, request in columns:
            capacity = allocatable[number]
            if capacity:
                used = capacity - free[number]
                before.append(used / capacity if used < capacity else 1.0)
                used += request
                after.append(used / capacity if used < capacity else 1.0)
        balance = _balance(after)
        scores.append(NEUTRAL_SCORE + (NEUTRAL_SCORE + balance - _balance(before)) // 2 if relative else balance)
    return scores


def _balance(fractions: list[float]) -> int:
    """Return 100 minus the standard deviation in percent (balancedResourceScore)."""
    if len(fractions) == 2:
        return int((1 - abs((fractions[0] - fractions[1]) / 2)) * MAX_NODE_SCORE)
    if len(fractions) < 2:
        return MAX_NODE_SCORE
    mean = sum(fractions) / len(fractions)
    variance = sum((fraction - mean) * (fraction - mean) for fraction in fractions) / len(fractions)
    return int((1 - sqrt(variance)) * MAX_NODE_SCORE)


SCORE = ScorePlugin("NodeResourcesBalancedAllocation", 1, score, is_local=True)
