# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What pods request of each kind of node. Large GPU hosts would hide full general nodes in a common sum."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ...resources.resource_names import CPU, MEMORY
from ..cluster.cache import Cluster
from ..cluster.loader import unassigned_pods
from ..cluster.node import failed_devices, parse_node
from .new_nodes import with_all_devices
from .node_kinds import size_of


class DeviceUsage(NamedTuple):
    """The devices of one extended resource. Those of a cordoned or unreachable node are not `free`."""

    requested: int
    allocatable: int
    failed: int
    free: int
    most_free: int  # on one node


class Usage(NamedTuple):
    """The requests on some nodes. `devices` has the extended resources that these nodes list."""

    nodes: Sequence[str]
    cpu_percent: int
    memory_percent: int
    devices: Mapping[str, DeviceUsage]
    has_devices: bool  # even if no pod requests them

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `kinds`."""
        return {**self._asdict(), "devices": {name: each._asdict() for name, each in self.devices.items()}}


class Usages:
    """Adds up the requests in a cluster. `devices` are the extended resources that pods request and nodes list."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster, documents = cluster, cluster.snapshot.by_name("Node")
        self._failed = {name: failed_devices(document) for name, document in documents.items()}
        self._sizes = {
            node.name: size_of(parse_node(with_all_devices(documents[node.name])) if self._failed[node.name] else node)
            for node in cluster.nodes
        }
        listed = sorted({name for size in self._sizes.values() for name, _amount in size.devices})
        self.devices = [name for name in listed if cluster.free(name).amounts != cluster.allocatable(name).amounts]
        if len(self.devices) < len(listed):
            wanted = {name for pod in unassigned_pods(cluster.snapshot, cluster.gates) for name in pod.pod_info.devices}
            self.devices = [name for name in listed if name in wanted or name in self.devices]

    def of(self, names: Sequence[str]) -> Usage:
        """Return the sums for these nodes."""
        listed = {device for name in names for device, _amount in self._sizes[name].devices}
        devices = {device: self._device(device, names) for device in self.devices if device in listed}
        return Usage(names, self._percent(CPU, names), self._percent(MEMORY, names), devices, bool(listed))

    def by_kind(self, names: Sequence[str]) -> list[Usage]:
        """Return the sums for all nodes without devices, and for each size of the others, the most common first."""
        kinds: dict[object, list[str]] = {}
        for name in names:
            kinds.setdefault(self._sizes[name] if self._sizes[name].devices else None, []).append(name)
        return sorted(map(self.of, kinds.values()), key=lambda usage: (usage.has_devices, -len(usage.nodes)))

    def _device(self, device: str, names: Sequence[str]) -> DeviceUsage:
        cluster, numbers = self._cluster, [self._cluster.number[name] for name in names]
        allocatable, unused = self._sums(device, names)
        counts = (self._failed[name].get(device, (0, 0)) for name in names)
        usable = (
            each for each in numbers if not (cluster.nodes[each].unschedulable or cluster.unreachable >> each & 1)
        )
        free = [max(cluster.free(device).amounts[number], 0) for number in usable]
        failed = sum(capacity - healthy for healthy, capacity in counts)
        return DeviceUsage(allocatable - unused, allocatable, failed, sum(free), max(free, default=0))

    def _percent(self, resource: str, names: Sequence[str]) -> int:
        """Round down, as `kubectl describe node` does."""
        allocatable, free = self._sums(resource, names)
        return 100 * (allocatable - free) // allocatable if allocatable else 0

    def _sums(self, resource: str, names: Sequence[str]) -> tuple[int, int]:
        numbers = [self._cluster.number[name] for name in names]
        allocatable, free = self._cluster.allocatable(resource).amounts, self._cluster.free(resource).amounts
        return sum(allocatable[number] for number in numbers), sum(free[number] for number in numbers)
