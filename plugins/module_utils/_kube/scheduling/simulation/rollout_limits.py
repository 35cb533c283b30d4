# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resolve maxSurge and maxUnavailable to numbers of pods (pkg/controller/{deployment,statefulset,daemon})."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from ...api.edits import Edit
from ...api.objects import int_or_default, integer, mapping, text
from ...api.selectors import parse_int64
from ...api.versions import FeatureGates
from ...api.workloads import PodTemplateRef

NO_DAEMON_SURGE = Edit(
    "set maxSurge to 0 and maxUnavailable to 1 in spec.updateStrategy.rollingUpdate",
    {"spec.updateStrategy.rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}},
)
RECREATE = Edit("set spec.strategy.type to Recreate", {"spec.strategy": {"type": "Recreate"}})


class RolloutLimits(NamedTuple):
    """How many pods a rollout may add above the desired number, and how many may be unavailable."""

    surge: int
    unavailable: int


def allow_unavailable(count: int) -> Edit:
    """Return the edit that lets a Deployment stop old pods before new ones are ready."""
    field = "spec.strategy.rollingUpdate.maxUnavailable"
    return Edit(f"set {field} to {count}", {field: count})


def deployment_limits(template: PodTemplateRef) -> RolloutLimits:
    """Return the limits of a Deployment. If both are zero, one pod may be unavailable (ResolveFenceposts)."""
    desired = template.replicas or 0
    strategy = mapping(mapping(template.owner.get("spec")).get("strategy"))
    if strategy.get("type") == "Recreate":
        return RolloutLimits(0, desired)
    rolling = mapping(strategy.get("rollingUpdate"))
    surge = scaled_value(desired, rolling.get("maxSurge", "25%"), up=True)
    unavailable = scaled_value(desired, rolling.get("maxUnavailable", "25%"), up=False)
    return RolloutLimits(surge, unavailable if surge or unavailable else 1)


def daemon_set_limits(template: PodTemplateRef, desired: int) -> RolloutLimits:
    """Return the limits of a DaemonSet with `desired` pods."""
    rolling = mapping(update_strategy(template).get("rollingUpdate"))
    surge = scaled_value(desired, rolling.get("maxSurge", 0), up=True)
    unavailable = scaled_value(desired, rolling.get("maxUnavailable", 1), up=True)
    return RolloutLimits(surge, unavailable if surge or unavailable else 1)


def stateful_set_limits(template: PodTemplateRef, gates: FeatureGates) -> RolloutLimits:
    """Return the limits of a StatefulSet."""
    strategy, desired = update_strategy(template), template.replicas or 0
    if strategy.get("type") == "Recreate" and gates.enabled("StatefulSetRecreateStrategy"):
        return RolloutLimits(0, desired)
    rolling = mapping(strategy.get("rollingUpdate")) if gates.enabled("MaxUnavailableStatefulSet") else {}
    if gates.has("unavailable percentages exclude the partition"):
        desired = max(0, desired - int_or_default(rolling.get("partition")))
    return RolloutLimits(0, max(1, scaled_value(desired, rolling.get("maxUnavailable", 1), up=False)))


def update_strategy(template: PodTemplateRef) -> Mapping[str, Any]:
    """Return the updateStrategy of a DaemonSet or StatefulSet."""
    return mapping(mapping(template.owner.get("spec")).get("updateStrategy"))


def scaled_value(total: int, value: object, *, up: bool) -> int:
    """Resolve an integer or a percentage of `total`, rounding up or down (GetScaledValueFromIntOrPercent)."""
    number = integer(value)
    if number is not None:
        return number
    hundredths = total * (parse_int64(text(value).rstrip("%")) or 0)
    return -(-hundredths // 100) if up else hundredths // 100
