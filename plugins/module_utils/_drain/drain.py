# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a drain reads from a Node or a Pod. Source, Kubernetes 1.33 to 1.37: kubectl pkg/drain/filters.go."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

Object = Mapping[str, Any]

CORDON_ANNOTATION = "quorum.kube/cordoned"
"""Marks a cordon that the collection has set. The collection never lifts any other."""
HOOK_ANNOTATION = "quorum.kube/due-hook"
"""Names the hook that a node still needs, from its `before_drain` until its `after_uncordon` has passed."""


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


def pod_name(pod: Object) -> str:
    """Return `namespace/name`."""
    return "{namespace}/{name}".format(**pod["metadata"])


def pods_to_evict(pods: Sequence[Object]) -> list[Object]:
    """Return the pods that a drain removes: all except static pods and those of DaemonSets."""
    return [pod for pod in pods if controller_kind(pod) not in ("DaemonSet", "Node")]


def controller_of(item: Object) -> Object:
    """Return the owner reference of an object's controller, or an empty one."""
    return next((owner for owner in item["metadata"].get("ownerReferences", []) if owner.get("controller")), {})


def controller_kind(pod: Object) -> str:
    """Return the kind of a pod's controller, or "" if it has none."""
    return str(controller_of(pod).get("kind", ""))
