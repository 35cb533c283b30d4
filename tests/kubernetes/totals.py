# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Counts of the comparisons, for the summary of a test session."""

from __future__ import annotations

from collections import Counter

VALIDITY, CLASSES, DECISIONS = "objects for validity", "pods for their class and defaults", "scheduling decisions"
MUTATIONS = "mutated manifests of all built-in kinds"
DRAINS = "clusters with rehearsed drains"
PLANS = "clusters with a Pending pod and its plans"
RELEASES, LOSSES = "releases on clusters with a past", "lost nodes of clusters with a past"
STORED = "workloads that are applied after changes by hand"
REMOVALS, UNCHANGED = "removed nodes of clusters with a past", "unchanged workloads for their nodes"
RACES, TIGHT = "of these events that a race decides", "of these events that the gate calls tight"
ENDLESS, WARNED = "of these events with an endless preemption", "of these releases with only a warning that they wait"
TOTALS: Counter[str] = Counter()
DIFFERENCES: Counter[str] = Counter()


def count(category: str, compared: int, differing: int) -> None:
    """Add to the totals."""
    TOTALS[category] += compared
    DIFFERENCES[category] += differing


def lines() -> list[str]:
    """Return one line per category."""
    return [f"{TOTALS[category]:>8,} {category}, {DIFFERENCES[category]} differences" for category in TOTALS]
