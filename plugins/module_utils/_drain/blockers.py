# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What keeps a pod on its node during a drain.

Sources, Kubernetes 1.33 to 1.37: kubectl pkg/drain/filters.go, and pkg/registry/core/pod/storage/eviction.go.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from .._base.errors import Problem
from .._kube.api.selectors import label_selector, selects
from .._kube.scheduling.cluster.owners import has_custom_owner
from .._kube.scheduling.simulation.evictions import Budget, stored_budget
from .drain import Object, controller_kind, is_ready, pods_to_evict


class Blocker(NamedTuple):
    """Why a pod stays on its node. Waiting does not help if it is `permanent`."""

    namespace: str
    name: str
    found: str
    expected: str
    permanent: bool

    def problem(self, node_name: str) -> Problem:
        """Return the blocker as an error of that node's drain."""
        return Problem(f"pod {self.namespace}/{self.name} on {node_name}", self.found, self.expected)


def blockers(pods: Sequence[Object], budgets: Sequence[Object]) -> list[Blocker]:
    """Return what keeps these pods from leaving now. `budgets` are all PodDisruptionBudgets, with their status."""
    return [
        Blocker(pod["metadata"]["namespace"], pod["metadata"]["name"], *reason)
        for pod in pods_to_evict(pods)
        for reason in _reasons(pod, budgets)
    ]


def _reasons(pod: Object, budgets: Sequence[Object]) -> Iterator[tuple[str, str, bool]]:
    metadata, phase = pod["metadata"], pod["status"].get("phase")
    if "deletionTimestamp" in metadata:
        yield "it is still terminating", "a running kubelet, no finalizer, and a timeout above its grace period", False
    elif phase not in ("Succeeded", "Failed") and not controller_kind(pod):
        yield "no controller would recreate it", "a pod of a workload; delete it, or force the drain", True
    elif phase not in ("Succeeded", "Failed", "Pending"):
        matching = [
            stored_budget(budget)
            for budget in budgets
            if budget["metadata"]["namespace"] == metadata["namespace"]
            and selects(label_selector(budget["spec"].get("selector")), metadata.get("labels", {}))
        ]
        if len(matching) > 1:
            names = ", ".join(budget.name for budget in matching)
            yield f"the PodDisruptionBudgets {names} all select it", "at most one; change their selectors", True
        elif matching and not matching[0].allows(matching[0].healthy, is_ready(pod)):
            yield matching[0].objection(matching[0].healthy), *_remedy(matching[0], pod)


def _remedy(budget: Budget, pod: Object) -> tuple[str, bool]:
    """Return what is expected of a budget that rejects an eviction, and whether waiting is useless."""
    if has_custom_owner(pod) or budget.has_operator:
        # Longhorn and CloudNativePG keep a budget at zero until the node is cordoned.
        return "its operator to allow the eviction before the drain times out; read the operator's log", False
    if budget.has_failed:
        return "one allowed disruption; use minAvailable with an integer, or remove the budget", True
    if not is_ready(pod):
        return "a ready pod, or unhealthyPodEvictionPolicy: AlwaysAllow in the budget", budget.never_allows
    if budget.never_allows:
        return "one allowed disruption; add a replica or relax the budget", True
    return "one allowed disruption; check that its pods can run on other nodes", False
