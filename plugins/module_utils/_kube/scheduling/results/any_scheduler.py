# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What holds for every scheduler: a pod needs a node that it selects and tolerates, with its devices and its size."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from ...resources.resource_names import CPU, MEMORY
from ..cluster.node_set import NodeSet, node_numbers, node_set, union
from ..framework import CycleState


class Pods(NamedTuple):
    """Equal pods, of which `fewest` to `most` are to run."""

    cycle: CycleState
    fewest: int = 1
    most: int = 1


def may_fit(wanted: Sequence[Pods], total: int = 0) -> bool:
    """Return False only if no scheduler can place the fewest pods of each kind, and `total` in all.

    It may preempt any pod of a lower priority. A resource that no node lists may be a share of a device.
    """
    if not wanted:
        return total <= 0
    priority, cluster = max(each.cycle.pod_info.priority for each in wanted), wanted[0].cycle.cluster
    requests = [_whole_devices(each.cycle) for each in wanted]
    free = {}
    for name in {name for devices in requests for name in devices}:
        free[name] = list(cluster.free(name).amounts)
        if cluster.lowest_priority < priority:
            for number, pods in enumerate(cluster.pods.by_node):
                infos = (pod.pod_info for pod in pods if pod.pod_info.priority < priority)
                free[name][number] += sum(pod_info.requests.get(name, 0) for pod_info in infos)
    placeable, extra = [], total - sum(each.fewest for each in wanted)
    for each, devices in zip(wanted, requests):
        nodes, most = each.cycle.selected_nodes & ~each.cycle.untolerated_nodes, each.most
        for name in (CPU, MEMORY):  # The kubelet rejects a pod that is larger than its node.
            nodes &= ~cluster.allocatable(name).below(each.cycle.pod_info.requests.get(name, 0))
        for name, amount in devices.items():
            nodes = node_set(number for number in node_numbers(nodes) if free[name][number] >= amount)
            most = min(most, _slots(free[name], nodes, amount))
        most = most if nodes else 0
        if most < each.fewest:
            return False
        placeable.append((each._replace(most=most), devices, nodes))
    if sum(each.most for each, _devices, _nodes in placeable) < total:
        return False
    return all(
        _devices_suffice([(each, devices.get(name, 0), nodes) for each, devices, nodes in placeable], amounts, extra)
        for name, amounts in free.items()
    )


def _devices_suffice(wanted: Sequence[tuple[Pods, int, NodeSet]], free: Sequence[int], extra: int) -> bool:
    """Count the blocks of each size that the pods need together. The `extra` pods are the smallest ones."""
    counts = []
    for each, amount, _nodes in sorted(wanted, key=lambda entry: entry[1]):
        added = min(max(extra, 0), each.most - each.fewest)
        counts.append((amount, each.fewest + added))
        extra -= added
    nodes = union(own for _each, amount, own in wanted if amount)
    sizes = {1, *(amount for amount, _count in counts if amount)}
    return all(sum(amount // size * count for amount, count in counts) <= _slots(free, nodes, size) for size in sizes)


def _slots(free: Sequence[int], nodes: NodeSet, size: int) -> int:
    return sum(max(free[number], 0) // size for number in node_numbers(nodes))


def _whole_devices(cycle: CycleState) -> dict[str, int]:
    cluster = cycle.cluster
    return {
        name: amount
        for name, amount in cycle.pod_info.devices.items()
        if name not in cluster.device_classes
        if name.endswith("/gpu") or any(cluster.allocatable(name).amounts)
    }
