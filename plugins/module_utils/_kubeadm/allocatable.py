# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that the pods of a node fit beside new reservations. A kubelet that restarts rejects those that do not.

Source: kubernetes/kubernetes pkg/kubelet/nodestatus/setters.go, MachineInfo (1.37).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .._base.errors import Problem
from .._kube.api.quantity import parse_quantity
from .._kube.api.versions import default_feature_gates
from .._kube.resources.requests import pod_requests

# The eviction signal of each resource, and its unit in messages with the size in thousandths.
_RESOURCES = {
    "cpu": ("", "m", 1),
    "memory": ("memory.available", "Mi", 1000 * 2**20),
    "ephemeral-storage": ("nodefs.available", "Mi", 1000 * 2**20),
}


def reservation_problems(
    node: Mapping[str, Any], pods: Sequence[Mapping[str, Any]], configuration: Mapping[str, Any], memory_bytes: int
) -> Iterator[Problem]:
    """Yield each resource whose allocatable the KubeletConfiguration lowers below the requests of the pods.

    `memory_bytes` replaces the capacity in the Node, which dates from the start of the kubelet.
    """
    status, place = node["status"], f"kubeadm_kubelet_configuration of {node['metadata']['name']}"
    capacity = {**status["capacity"], "memory": memory_bytes}
    running = [pod for pod in pods if pod["status"].get("phase") not in ("Succeeded", "Failed")]
    requests = [pod_requests(pod["spec"], default_feature_gates()) for pod in running]
    for name, (signal, unit, size) in _RESOURCES.items():
        try:
            left = _allocatable(name, signal, capacity, configuration)
        except (ValueError, TypeError) as error:
            yield Problem(place, f"an invalid reservation of {name}: {error}", "a quantity, such as 500Mi")
            continue
        requested = sum(request[name].milli_value() for request in requests if name in request)
        if name in capacity and left < min(requested, _milli(status["allocatable"].get(name))):
            found = f"the reservations leave {left // size}{unit} of {name}, but pods request {requested // size}{unit}"
            yield Problem(place, found, "room for all pods; drain the node, or lower kubeReserved or systemReserved")


def allocatable_amounts(capacity: Mapping[str, Any], configuration: Mapping[str, Any]) -> dict[str, int]:
    """Return the allocatable CPU, memory and storage in thousandths. Raise ValueError for an invalid reservation."""
    known = ((name, signal) for name, (signal, _unit, _size) in _RESOURCES.items() if name in capacity)
    return {name: max(0, _allocatable(name, signal, capacity, configuration)) for name, signal in known}


def _allocatable(name: str, signal: str, capacity: Mapping[str, Any], configuration: Mapping[str, Any]) -> int:
    total = _milli(capacity.get(name))
    reserved = [dict(configuration.get(field) or {}).get(name) for field in ("kubeReserved", "systemReserved")]
    reserved += [amount for key, amount in capacity.items() if name == "memory" and key.startswith("hugepages-")]
    return total - sum(map(_milli, reserved)) - eviction_threshold(configuration, signal, total)


def eviction_threshold(configuration: Mapping[str, Any], signal: str, total: int) -> int:
    """Return the hard threshold that a KubeletConfiguration sets, or 0. Like `total`, it is in thousandths."""
    threshold = str(dict(configuration.get("evictionHard") or {}).get(signal, 0))
    # 100% disables a threshold.
    return int(total * (float(threshold[:-1]) % 100) / 100) if threshold.endswith("%") else _milli(threshold)


def _milli(value: object) -> int:
    return parse_quantity(value).milli_value()
