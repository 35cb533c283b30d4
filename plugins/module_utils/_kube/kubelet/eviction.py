# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The order in which the kubelet evicts pods under node pressure.

The QoS class does not affect it. Pods of equal rank keep the order of the input; upstream leaves it unspecified.
Source: Kubernetes `pkg/kubelet/eviction/helpers.go` buildSignalToRankFunc (1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple, Optional

from ..api.objects import Object, int_or_default
from ..api.quantity import BINARY_SI, Quantity, parse_quantity
from ..api.versions import FeatureGates
from ..resources.requests import aggregate_containers, is_pod_level_set, pod_level_resources
from ..resources.resource_lists import REQUESTS
from ..resources.resource_names import EPHEMERAL_STORAGE, MEMORY
from .usage import FS_STATS, LOGS, ROOTFS, VOLUMES, Usage

INODES, PIDS = "inodes", "pids"
# The resource that is short when the threshold of a signal is met (signalToResource).
SIGNAL_RESOURCES = {
    **dict.fromkeys(("memory.available", "allocatableMemory.available"), MEMORY),
    **dict.fromkeys(("nodefs.available", "imagefs.available", "containerfs.available"), EPHEMERAL_STORAGE),
    **dict.fromkeys(("nodefs.inodesFree", "imagefs.inodesFree", "containerfs.inodesFree"), INODES),
    "pid.available": PIDS,
}
SIGNALS = tuple(SIGNAL_RESOURCES)

CRITICAL_PRIORITY = 2_000_000_000
_SYSTEM_PRIORITIES = {"system-cluster-critical": 2_000_000_000, "system-node-critical": 2_000_001_000}


class DiskLayout(NamedTuple):
    """Whether a node has a separate image file system, and whether the writable layers are split off from it."""

    dedicated_image_fs: bool = False
    split_image_fs: bool = False

    def measured(self, signal: str) -> tuple[str, ...]:
        """Return the kinds of disk usage that count for a signal."""
        if self.split_image_fs:
            return () if signal.startswith("imagefs") else FS_STATS
        if self.dedicated_image_fs:
            return (LOGS, VOLUMES) if signal.startswith("nodefs") else (ROOTFS,)
        return FS_STATS


class RunningPod(NamedTuple):
    """A pod with its defaulted spec and its usage, which is None if the kubelet has no stats."""

    namespace: str
    name: str
    spec: Object
    metadata: Object
    usage: Optional[Usage]
    summary: Optional[Object] = None
    """The pod's entry in the kubelet's stats summary, if the usage comes from there."""
    qos_class: str = ""


class RankedPod(NamedTuple):
    """A pod with its sort key and an explanation of the key."""

    pod: RunningPod
    key: tuple[int, int, int]
    reason: str


def eviction_order(pods: Iterable[RunningPod], signal: str, layout: DiskLayout, gates: FeatureGates) -> list[RankedPod]:
    """Return the pods that the kubelet may evict for a signal, starting with the first to be evicted."""
    ranked = [_rank(pod, signal, layout, gates) for pod in pods if not is_critical(pod)]
    return sorted(ranked, key=lambda entry: entry.key)


def rank_key(usage: int, request: int, priority: int) -> tuple[int, int, int]:
    """Return a pod's sort key under memory or disk pressure, from bytes. The lowest key is evicted first.

    Pods that exceed their request come first, then lower priorities, then larger excesses.
    """
    return 1 if usage > request else 2, priority, request - usage


def threshold_order(signals: Sequence[str]) -> list[str]:
    """Sort the signals of met thresholds as the kubelet does: memory first, the others unchanged."""
    return sorted(signals, key=lambda signal: SIGNAL_RESOURCES[signal] != MEMORY)


def is_critical(pod: RunningPod) -> bool:
    """Return whether the pod is static, a mirror pod or of critical priority, and so never evicted (IsCriticalPod)."""
    annotations = pod.metadata.get("annotations") or {}
    static = annotations.get("kubernetes.io/config.source", "api") != "api"
    return static or "kubernetes.io/config.mirror" in annotations or pod_priority(pod.spec) >= CRITICAL_PRIORITY


def pod_priority(spec: Object) -> int:
    """Return `spec.priority`, otherwise the priority of a built-in PriorityClass, otherwise 0."""
    return int_or_default(spec.get("priority"), _SYSTEM_PRIORITIES.get(str(spec.get("priorityClassName")), 0))


def resource_request(spec: Object, name: str, gates: FeatureGates) -> int:
    """Return the request for ranking. Pod-level resources replace the containers' (GetResourceRequestQuantity)."""
    request = pod_level_resources(spec, REQUESTS, gates).get(name)
    if request is None and (gates.has("eviction requests combine both levels") or not is_pod_level_set(spec, gates)):
        request = aggregate_containers(spec, REQUESTS).get(name)
    return (request + parse_quantity((spec.get("overhead") or {}).get(name))).value() if request else 0


def _rank(pod: RunningPod, signal: str, layout: DiskLayout, gates: FeatureGates) -> RankedPod:
    resource, usage, priority = SIGNAL_RESOURCES[signal], pod.usage, pod_priority(pod.spec)
    if usage is None:
        key = (priority, 0, 0) if resource == PIDS else (0, priority, 0)
        return RankedPod(pod, key, f"the kubelet has no usage stats; priority {priority}")
    if resource == PIDS:
        return RankedPod(pod, (priority, 1, -usage.processes), f"priority {priority}; {usage.processes} processes")
    if resource == INODES:
        # Inodes have no request, so any use exceeds it. Yet upstream's last key subtracts the storage request in bytes.
        used = sum(usage.inodes.get(kind, 0) for kind in layout.measured(signal))
        key = (1 if used > 0 else 2, priority, resource_request(pod.spec, EPHEMERAL_STORAGE, gates) - used)
        return RankedPod(pod, key, f"uses {Quantity(used)} inodes; priority {priority}")
    used = usage.memory if resource == MEMORY else sum(usage.disk.get(kind, 0) for kind in layout.measured(signal))
    request = resource_request(pod.spec, resource, gates)
    difference = f"{_bytes(abs(used - request))} {'over' if used > request else 'within'}"
    reason = f"uses {_bytes(used)} and requests {_bytes(request)}, {difference}; priority {priority}"
    return RankedPod(pod, rank_key(used, request, priority), reason)


def _bytes(number: int) -> str:
    return Quantity(number, format_=BINARY_SI).canonical()
