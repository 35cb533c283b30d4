# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict which pods block the drain of a node.

Sources, Kubernetes 1.33 to 1.37: kubectl pkg/drain/filters.go, and pkg/registry/core/pod/storage/eviction.go.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .._base.errors import Problem
from .._kube.api.selectors import label_selector, selects
from .._kube.scheduling.cluster.owners import has_custom_owner

Object = Mapping[str, Any]

CORDON_ANNOTATION = "quorum.kube/cordoned"
"""Marks a cordon that the collection has set. The collection never lifts any other."""
HOOK_ANNOTATION = "quorum.kube/due-hook"
"""Names the hook that a node still needs, from its `before_drain` until its `after_uncordon` has passed."""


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


def has_managed_cordon(node: Object) -> bool:
    """Return whether the collection has cordoned the Node."""
    return CORDON_ANNOTATION in node["metadata"].get("annotations", {})


def due_hook(node: Object) -> str:
    """Return `before_uncordon` or `after_uncordon` if a run has left the Node before that hook, or else ""."""
    name: str = node["metadata"].get("annotations", {}).get(HOOK_ANNOTATION, "")
    return name if name in ("before_uncordon", "after_uncordon") else ""


def is_ready(item: Object) -> bool:
    """Return whether a Node or Pod has the condition Ready."""
    conditions = item.get("status", {}).get("conditions", [])
    return any((entry["type"], entry["status"]) == ("Ready", "True") for entry in conditions)


def is_held_by_finalizers(pod: Object) -> bool:
    """Return whether only finalizers keep a pod. Its kubelet sets the grace period to 0 once it has stopped it."""
    return bool(pod["metadata"].get("finalizers")) and pod["metadata"].get("deletionGracePeriodSeconds") == 0


def pods_to_evict(pods: Sequence[Object]) -> list[Object]:
    """Return the pods that a drain removes: all except static pods and those of DaemonSets."""
    return [pod for pod in pods if controller_kind(pod) not in ("DaemonSet", "Node")]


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
            budget
            for budget in budgets
            if budget["metadata"]["namespace"] == metadata["namespace"]
            and selects(label_selector(budget["spec"].get("selector")), metadata.get("labels", {}))
        ]
        names = ", ".join(budget["metadata"]["name"] for budget in matching)
        if len(matching) > 1:
            yield f"the PodDisruptionBudgets {names} all select it", "at most one; change their selectors", True
        elif matching and not _allows_eviction(matching[0], pod):
            status = matching[0]["status"]
            healthy, required, total = (status[key] for key in ("currentHealthy", "desiredHealthy", "expectedPods"))
            found = f"the PodDisruptionBudget {names} requires {required} of {total} pods, with {healthy} healthy"
            if has_custom_owner(pod) or has_custom_owner(matching[0]):
                # Longhorn and CloudNativePG keep a budget at zero until the node is cordoned.
                expected = "its operator to allow the eviction before the drain times out; read the operator's log"
                yield found, expected, False
            elif 0 < total <= required:
                yield found, "one allowed disruption; add a replica or relax the budget", True
            else:
                yield found, "one allowed disruption; check that its pods can run on other nodes", False


def _allows_eviction(budget: Object, pod: Object) -> bool:
    status = budget["status"]
    allows_unhealthy = (
        budget["spec"].get("unhealthyPodEvictionPolicy") == "AlwaysAllow"
        or status["currentHealthy"] >= status["desiredHealthy"] > 0
    )
    return bool(status["disruptionsAllowed"] or (allows_unhealthy and not is_ready(pod)))


def controller_of(item: Object) -> Object:
    """Return the owner reference of an object's controller, or an empty one."""
    return next((owner for owner in item["metadata"].get("ownerReferences", []) if owner.get("controller")), {})


def controller_kind(pod: Object) -> str:
    """Return the kind of a pod's controller, or "" if it has none."""
    return str(controller_of(pod).get("kind", ""))
