# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Eviction thresholds and the observed values of their signals.

Source: Kubernetes `pkg/kubelet/eviction` makeSignalObservations, parseThresholdStatement and GetThresholdQuantity
(1.28 - 1.38), and `pkg/kubelet/server/stats/summary.go` adjustForHugePages (1.37).
"""

from __future__ import annotations

import struct
from typing import Any, NamedTuple, Optional

from ..._base.errors import Problem
from ..api.objects import integer, mapping, mappings
from ..api.quantity import BINARY_SI, DECIMAL_SI, ZERO, Quantity
from .usage import quantity_option

MEMORY_AVAILABLE = "memory.available"
_EXPECTED = "a quantity such as 100Mi, or a percentage such as 10%"
_FILE_SYSTEMS = {"nodefs": ("fs",), "imagefs": ("runtime", "imageFs"), "containerfs": ("runtime", "containerFs")}


class Observation(NamedTuple):
    """The available amount of a resource and, if known, its capacity."""

    available: Quantity
    capacity: Optional[Quantity]

    def without_hugepages(self, reserved: int) -> Observation:
        """Subtract the bytes that are reserved as huge pages (feature gate HugepageAwareEviction)."""
        hugepages = Quantity(reserved, format_=BINARY_SI)
        capacity = None if self.capacity is None else max(self.capacity - hugepages, ZERO)
        return Observation(max(self.available - hugepages, ZERO), capacity)


class Threshold(NamedTuple):
    """An eviction threshold as an absolute quantity, and the observed amount."""

    quantity: Quantity
    available: Quantity

    @property
    def message(self) -> str:
        """The threshold's part of the eviction message."""
        return f"Threshold quantity: {self.quantity}, available: {self.available}. "

    def as_dict(self) -> dict[str, Any]:
        """Return the value `threshold` of eviction_info."""
        return {"quantity": str(self.quantity), "available": str(self.available), "met": self.available < self.quantity}


def observation_from_summary(summary: object, signal: str) -> Optional[Observation]:
    """Return the observation of a signal in the kubelet's stats summary, or None if it has none."""
    stats = mapping(mapping(summary).get("node"))
    source, _dot, metric = signal.partition(".")
    if source == "pid":
        rlimit = mapping(stats.get("rlimit"))
        capacity, used = integer(rlimit.get("maxpid")), integer(rlimit.get("curproc"))
        return None if capacity is None or used is None else _observed(capacity - used, capacity, DECIMAL_SI)
    if source == "allocatableMemory":
        # The summary lists the cgroup of all pods as a system container.
        stats = next((entry for entry in mappings(stats.get("systemContainers")) if entry.get("name") == "pods"), {})
    if source in ("memory", "allocatableMemory"):
        memory = mapping(stats.get("memory"))
        free, used = integer(memory.get("availableBytes")), integer(memory.get("workingSetBytes"))
        return None if free is None or used is None else _observed(free, free + used, BINARY_SI)
    for name in _FILE_SYSTEMS.get(source, ("",)):
        stats = mapping(stats.get(name))
    inodes = metric == "inodesFree"
    free = integer(stats.get("inodesFree" if inodes else "availableBytes"))
    capacity = integer(stats.get("inodes" if inodes else "capacityBytes"))
    return None if free is None or capacity is None else _observed(free, capacity, DECIMAL_SI if inodes else BINARY_SI)


def parse_observation(value: object, problems: list[Problem]) -> Optional[Observation]:
    """Parse the option `observed`. Return None if it is not set or invalid."""
    available = quantity_option(mapping(value).get("available"), "observed.available", problems)
    capacity = quantity_option(mapping(value).get("capacity"), "observed.capacity", problems)
    return None if available is None else Observation(available, capacity)


def parse_threshold(text: str, observed: Optional[Observation], problems: list[Problem]) -> Optional[Threshold]:
    """Parse a quantity or a percentage of the capacity. If that fails, add a problem and return None."""
    if observed is None:
        problems.append(Problem("threshold", f'"{text}" without an observation', "observed or stats_summary.node"))
        return None
    if not text.endswith("%"):
        quantity = quantity_option(text, "threshold", problems, _EXPECTED)
        return None if quantity is None else Threshold(quantity, observed.available)
    try:
        fraction = _float32(_float32(float(text[:-1])) / 100)
    except (OverflowError, ValueError):
        fraction = -1.0
    if not 0 <= fraction <= 1:
        problems.append(Problem("threshold", f'"{text}" is not a valid percentage', _EXPECTED))
        return None
    if observed.capacity is None:
        problems.append(Problem("observed.capacity", "not set", f"the capacity that {text} refers to"))
        return None
    return Threshold(Quantity(int(observed.capacity.value() * fraction), format_=BINARY_SI), observed.available)


def _observed(available: int, capacity: int, format_: str) -> Observation:
    return Observation(Quantity(available, format_=format_), Quantity(capacity, format_=format_))


def _float32(value: float) -> float:
    """The kubelet stores percentages as float32."""
    return float(struct.unpack("f", struct.pack("f", value))[0])
