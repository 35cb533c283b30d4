# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""DynamicResources: the node needs free devices for all resource claims of the pod (plugins/dynamicresources)."""

from __future__ import annotations

from collections.abc import Sequence

from ..cluster.node_set import NodeSet, node_numbers, node_set
from ..framework import (
    ALL_NODES,
    SUCCESS,
    CycleState,
    FilterPlugin,
    FilterResult,
    PluginScores,
    PreFilterResult,
    ScorePlugin,
    Status,
    unschedulable,
)

REASON_ALLOCATE = "cannot allocate all claims"
REASON_UNAVAILABLE = "resourceclaim not available on the node"
REASON_CLASS = "request {}: device class {} does not exist"


def pre_filter(cycle: CycleState) -> PreFilterResult:
    """Reject the pod if it requests a class that is known not to exist."""
    if not _has_claims(cycle) or not cycle.cluster.snapshot.is_complete("DeviceClass"):
        return ALL_NODES
    missing = next(cycle.cluster.devices.missing_classes(cycle.pod_info), None)
    return PreFilterResult(REASON_CLASS.format(*missing)) if missing else ALL_NODES


def _has_claims(cycle: CycleState) -> bool:
    return bool(cycle.pod_info.resource_claims) and cycle.gates.enabled("DynamicResourceAllocation")


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    if not _has_claims(cycle):
        return SUCCESS
    cluster, pod_info, devices = cycle.cluster, cycle.pod_info, cycle.cluster.devices
    undecided = [f"devices for the resource claim {each.get('name')}" for each in pod_info.resource_claims]
    if not cluster.snapshot.is_complete("ResourceSlice"):
        return FilterResult(unknown=nodes, missing=undecided)
    missing = devices.missing_claims(pod_info) + [
        f"DeviceClass {each[1]}" for each in devices.missing_classes(pod_info)
    ]
    if missing:
        return FilterResult(unknown=nodes, missing=missing)
    reachable = nodes & devices.reachable_nodes(pod_info)
    fits = {number: fit for number in node_numbers(reachable) if (fit := devices.fit(pod_info, number))}
    classes = {name for _request, name in devices.requested_classes(pod_info)}
    if classes & cluster.new_device_classes and not devices.publishes(classes & cluster.new_device_classes):
        return FilterResult(unknown=nodes, missing=undecided)
    result = unschedulable(
        Status(REASON_UNAVAILABLE, nodes & ~reachable), Status(REASON_ALLOCATE, reachable & ~node_set(fits))
    )
    unknown = node_set(number for number, fit in fits.items() if devices.has_unknown_users or not fit.is_certain)
    return result._replace(unknown=unknown, missing=undecided) if unknown else result


def score(cycle: CycleState, _numbers: Sequence[int]) -> PluginScores:
    enabled = cycle.gates.enabled("DynamicResourceAllocation") and cycle.gates.has("dynamic resources score")
    return 0 if enabled else None


FILTER = FilterPlugin("DynamicResources", filter_nodes, pre_filter)
SCORE = ScorePlugin("DynamicResources", 2, score)
