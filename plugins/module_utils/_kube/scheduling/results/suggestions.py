# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Suggest the smallest changes that make a pod fit, and verify each by running the filters again."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from itertools import islice
from typing import Any, NamedTuple

from ...api.objects import mappings
from ..cluster.node_set import NodeSet, node_names
from ..filtering import enabled_filters, find_feasible_nodes
from ..framework import ALL_NODES, CycleState
from .changes import CORDON_TAINT, SuggestedChange, changes_for, honor_taints, patched
from .startup import check_startup

MAX_NODE_GROUPS = 64
MAX_SUGGESTIONS = 5


class Suggestion(NamedTuple):
    """Changes that together make the pod fit on some nodes."""

    changes: list[SuggestedChange]
    nodes: list[str]

    @property
    def text(self) -> str:
        return " and ".join(change.text for change in self.changes)

    def as_dict(self, spec_path: str) -> dict[str, Any]:
        """Return an entry of `suggestions` for a pod spec at this field path."""
        changes = []
        for change in self.changes:
            node, prefix = (f"Node {change.uncordon}", "") if change.uncordon else ("", f"{spec_path}.")
            changes.append({"object": node, "field": prefix + change.field, "from": change.before, "to": change.after})
        return {"text": self.text, "nodes": self.nodes, "changes": changes}


def suggestions_for(cycle: CycleState, daemon_node: str = "") -> list[Suggestion]:
    """Return the best suggestions: the fewest changes first, then the most nodes.

    Nodes that a taint reserves for other pods come last.

    The pod of a DaemonSet is only useful on its `daemon_node`.
    """
    suggestions: dict[tuple[str, ...], Suggestion] = {}
    candidates = [changes_for(cycle, group, plugins) for group, plugins in _node_groups(cycle, daemon_node)]
    if cycle.untolerated_nodes and not daemon_node:
        candidates.append(honor_taints(cycle.pod_info))
    for candidate in candidates:
        changes = _without_needless(cycle, candidate)
        key = tuple(change.text for change in changes)
        nodes = _feasible_after(cycle, changes) if changes and key not in suggestions else 0
        if nodes:
            suggestions[key] = Suggestion(changes, sorted(node_names(nodes, cycle.cluster.names)))

    def rank(each: Suggestion) -> tuple[object, ...]:
        return (
            any(change.field == "tolerations" for change in each.changes),
            len(each.changes),
            not each.changes[0].field.endswith(".nodeTaintsPolicy"),  # It keeps the spread.
            -len(each.nodes),
            each.text,
        )

    return sorted(suggestions.values(), key=rank)[:MAX_SUGGESTIONS]


def _without_needless(cycle: CycleState, changes: list[SuggestedChange]) -> list[SuggestedChange]:
    """Keep the spread constraints that do not stand in the way."""
    spread = [each for each in changes if each.field.startswith("topologySpreadConstraints")]
    if len(spread) > 1:
        for change in spread:
            others = [other for other in changes if other is not change]
            if _feasible_after(cycle, others):
                changes = others
    return changes


def _node_groups(cycle: CycleState, daemon_node: str) -> list[tuple[NodeSet, list[str]]]:
    """Group the nodes that the same plugins reject for the same cause, those with the fewest plugins first."""
    cluster, pod_info = cycle.cluster, cycle.pod_info
    rejected = dict(_rejected_nodes(cycle))
    causes = [*rejected.values(), *islice(cluster.tainted.values(), MAX_NODE_GROUPS)]
    causes += [cluster.with_labels({key: value}) for key, value in pod_info.node_selector.items()]
    causes.append(cluster.in_any_term(pod_info.required_nodes or ()))
    parts = [cluster.with_names([daemon_node]) if daemon_node else cluster.all_nodes]
    for cause in causes:
        parts = [part for nodes in parts for part in (nodes & cause, nodes & ~cause) if part]
    groups = [(part, [plugin for plugin, nodes in rejected.items() if nodes & part]) for part in parts]
    return sorted(groups, key=lambda group: len(group[1]))[:MAX_NODE_GROUPS]


def _rejected_nodes(cycle: CycleState) -> Iterator[tuple[str, NodeSet]]:
    """Run each plugin on all nodes, including those that an earlier plugin rejects."""
    all_nodes = cycle.cluster.all_nodes
    for plugin in enabled_filters(cycle.profile):
        rejection, allowed = plugin.pre_filter(cycle) if plugin.pre_filter else ALL_NODES
        rejected = all_nodes if rejection else plugin.filter_nodes(cycle, all_nodes).rejected
        yield plugin.name, rejected if allowed is None else rejected | (all_nodes & ~allowed)


def _feasible_after(cycle: CycleState, changes: list[SuggestedChange]) -> NodeSet:
    cluster, spec = cycle.cluster, cycle.pod_info.spec
    for change in changes:
        for path, value in change.patch.items():
            spec = patched(spec, path, value)
    uncordoned = cluster.with_names(change.uncordon for change in changes)
    if uncordoned:  # The same as without the cordon and its taint, on these nodes.
        toleration = {"key": CORDON_TAINT, "operator": "Exists"}
        spec = {**spec, "tolerations": [*mappings(spec.get("tolerations")), toleration]}
    cycle = CycleState(replace(cycle.pod_info, spec=spec), cluster, cycle.profile)
    feasible = check_startup(cycle, find_feasible_nodes(cycle)).feasible
    return feasible & (uncordoned | ~cluster.cordoned) if uncordoned else feasible
