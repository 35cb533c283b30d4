# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""NodeResourcesFit: the node needs room for one more pod and for all its requests (plugins/noderesources)."""

from __future__ import annotations

from collections.abc import Sequence
from math import floor

from ...resources.resource_names import CPU, EPHEMERAL_STORAGE, MEMORY, is_extended, is_hugepages, is_native
from ..cluster.node_set import NodeSet, node_set
from ..framework import (
    CAPACITY_RATIO,
    LEAST_ALLOCATED,
    MAX_NODE_SCORE,
    MOST_ALLOCATED,
    CycleState,
    FilterPlugin,
    FilterResult,
    PluginScores,
    ScorePlugin,
    Status,
    utilization_score,
)

REASON_PODS = "Too many pods"
REASON_INSUFFICIENT = "Insufficient {resource}"
DEVICE_CLASS_PREFIX = "deviceclass.resource.kubernetes.io/"


def filter_nodes(cycle: CycleState, nodes: NodeSet) -> FilterResult:
    """Report all shortages of a node (fitsRequest). Since 1.34, a request above allocatable is unresolvable."""
    cluster = cycle.cluster
    shortages = [(REASON_PODS, cluster.free_slots.below(1) & nodes)]
    unresolvable = unknown = 0
    missing = []
    for resource, amount in cycle.pod_info.requests.items():
        if amount <= 0 or not _is_counted(cycle, resource):
            continue
        short = cluster.free(resource).below(amount) & nodes
        if cycle.profile.is_kubelet and is_extended(resource, cycle.gates):
            # The kubelet ignores extended resources that its node does not advertise (lifecycle/predicate.go).
            short &= node_set(number for number, node in enumerate(cluster.nodes) if resource in node.allocatable)
        if not short:
            continue
        device_classes = _device_classes(cycle, resource)
        delegated = short & cluster.allocatable(resource).below(1) if device_classes else 0
        if delegated:
            unknown |= delegated
            missing += [f"devices of DeviceClass {name}" for name in device_classes]
            short &= ~delegated
        if elsewhere := short & _counted_elsewhere(cycle, resource):
            unknown |= elsewhere
            missing.append(f"the count of {resource} that another scheduler or an extender keeps")
            short &= ~elsewhere
        shortages.append((REASON_INSUFFICIENT.format(resource=resource), short))
        if cycle.gates.has("requests above the node are unresolvable"):
            unresolvable |= short & cluster.allocatable(resource).below(amount)
    result = FilterResult([Status(reason, short, short & ~unresolvable) for reason, short in shortages if short])
    unknown &= ~result.rejected
    return result._replace(unknown=unknown, missing=missing) if unknown else result


def _is_counted(cycle: CycleState, resource: str) -> bool:
    """Return whether the scheduler tracks a resource (IsScalarResourceName) and the profile does not ignore it."""
    if resource in (CPU, MEMORY, EPHEMERAL_STORAGE):
        return True
    if is_extended(resource, cycle.gates):
        group = resource.split("/", maxsplit=1)[0]
        return resource not in cycle.profile.ignored_resources and group not in cycle.profile.ignored_groups
    is_prefixed_native = "/" in resource and is_native(resource)
    return is_prefixed_native or is_hugepages(resource) or resource.startswith("attachable-volumes-")


def _counted_elsewhere(cycle: CycleState, resource: str) -> NodeSet:
    """Return the nodes whose amount says nothing. HAMi, for example, shares GPUs by resources that no node lists."""
    if resource in cycle.profile.extender_resources:
        return cycle.cluster.all_nodes
    if resource in cycle.cluster.unlisted_resources and is_extended(resource, cycle.gates):
        return cycle.cluster.allocatable(resource).below(1)
    return 0


def _device_classes(cycle: CycleState, resource: str) -> list[str]:
    """Return the DeviceClasses whose DRA driver can provide an extended resource (KEP-5004)."""
    if not cycle.gates.enabled("DRAExtendedResource"):
        return []
    implicit = [resource.removeprefix(DEVICE_CLASS_PREFIX)] if resource.startswith(DEVICE_CLASS_PREFIX) else []
    return cycle.cluster.device_classes.get(resource, []) + implicit


def score(cycle: CycleState, numbers: Sequence[int]) -> PluginScores:
    """Return the weighted mean over the resources that a node has. Scalar resources count only if requested."""
    kind, resources, shape = cycle.profile.strategy
    totals, weights = [0] * len(numbers), [0] * len(numbers)
    for resource, weight in resources:
        request = cycle.pod_info.incoming_requests.get(resource, 0)
        if not request and resource not in (CPU, MEMORY, EPHEMERAL_STORAGE):
            continue
        allocatable, requested = cycle.cluster.allocatable(resource).amounts, cycle.cluster.non_zero_requested(resource)
        for index, number in enumerate(numbers):
            capacity, used = allocatable[number], requested[number] + request
            if not capacity:
                continue
            if kind == LEAST_ALLOCATED:
                value = (capacity - used) * MAX_NODE_SCORE // capacity if used <= capacity else 0
            elif kind == MOST_ALLOCATED:
                value = min(used, capacity) * MAX_NODE_SCORE // capacity
            else:
                value = utilization_score(shape, used, capacity)
            if value > 0 or kind != CAPACITY_RATIO:
                totals[index] += value * weight
                weights[index] += weight
    if kind == CAPACITY_RATIO:
        return [floor(total / weight + 0.5) if weight else 0 for total, weight in zip(totals, weights)]
    return [total // weight if weight else 0 for total, weight in zip(totals, weights)]


FILTER = FilterPlugin("NodeResourcesFit", filter_nodes)
SCORE = ScorePlugin("NodeResourcesFit", 1, score, is_local=True)
