# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that the pods of a node fit within new limits. A kubelet that restarts rejects those that do not.

Source: kubernetes/kubernetes pkg/kubelet/nodestatus/setters.go, MachineInfo (1.37).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .._base.errors import Problem, RefusalError
from .._kube.api.objects import Object, int_or_default
from .._kube.api.quantity import QuantityError, parse_quantity
from .._kube.api.versions import default_feature_gates
from .._kube.resources.requests import pod_requests
from .node_defaults import MAX_PODS

# Defaults of KubeletConfiguration v1beta1.
_THRESHOLDS = {"memory.available": "100Mi", "nodefs.available": "10%"}
_CRITICAL_PRIORITY = 2_000_000_000
# The eviction signal of each resource, and its unit in messages with the size in thousandths.
_RESOURCES = {
    "cpu": ("", "m", 1),
    "memory": ("memory.available", "Mi", 1000 * 2**20),
    "ephemeral-storage": ("nodefs.available", "Mi", 1000 * 2**20),
}


def with_kubelet_defaults(configuration: Mapping[str, Any]) -> dict[str, Any]:
    """Return a KubeletConfiguration with the defaults that limit a node (cmd/kubelet/app/server.go)."""
    thresholds = configuration.get("evictionHard")
    if thresholds is None or configuration.get("mergeDefaultEvictionSettings"):
        thresholds = {**_THRESHOLDS, **(thresholds or {})}
    return {**configuration, "maxPods": configuration.get("maxPods") or MAX_PODS, "evictionHard": thresholds}


def reservation_problems(
    node: Object, pods: Sequence[Object], configuration: Object, memory_bytes: int
) -> Iterator[Problem]:
    """Yield each resource whose allocatable the KubeletConfiguration lowers so far that the kubelet rejects pods.

    `memory_bytes` replaces the capacity in the Node, which dates from the start of the kubelet.
    Raise RefusalError for an invalid reservation.
    """
    place = f"kubeadm_kubelet_configuration of {node['metadata']['name']}"
    limits = _lowered_limits(place, node["status"], configuration, memory_bytes)
    running = [pod for pod in pods if limits and pod["status"].get("phase") not in ("Succeeded", "Failed")]
    admitted: Counter[str] = Counter()
    requested: Counter[str] = Counter()
    rejected: dict[str, list[str]] = {}
    for pod in sorted(running, key=_admission_order):
        try:
            amounts = pod_requests(pod["spec"], default_feature_gates())
        except QuantityError:  # The API server accepts thousands of digits, and no tenant may stop a run.
            continue
        requests = {name: amount.milli_value() for name, amount in amounts.items()}
        requests["pods"] = 1000
        requested.update(requests)
        if lacking := [
            name for name in limits if requests.get(name) and admitted[name] + requests[name] > limits[name]
        ]:
            rejected.setdefault(lacking[0], []).append("{namespace}/{name}".format(**pod["metadata"]))
        else:
            admitted.update(requests)
    for name, names in rejected.items():
        if name == "pods":
            found = f"it allows {limits[name] // 1000} pods, but the node has {len(running)}"
            fix = "raise maxPods or podsPerCore"
        else:
            _signal, unit, size = _RESOURCES[name]
            found = f"the reservations leave {limits[name] // size}{unit} of {name}"
            found += f", but pods request {requested[name] // size}{unit}"
            fix = "lower kubeReserved or systemReserved"
        expected = f"room for all pods; drain the node, {fix}, or set kube_drain_force"
        yield Problem(place, f"{found}, so the kubelet would stop {', '.join(names)}", expected)


def _lowered_limits(place: str, status: Object, configuration: Object, memory_bytes: int) -> dict[str, int]:
    """Return the new allocatable amounts that are below the current ones, in thousandths."""
    capacity, limits, problems = {**status["capacity"], "memory": memory_bytes}, {}, []
    for name, (signal, _unit, _size) in _RESOURCES.items():
        try:
            limits[name] = _allocatable(name, signal, capacity, configuration)
        except (ValueError, TypeError) as error:  # noqa: PERF203
            problems.append(Problem(place, f"an invalid reservation of {name}: {error}", "a quantity, such as 500Mi"))
    if problems:
        raise RefusalError(problems)
    per_core = int_or_default(configuration.get("podsPerCore")) * _milli(capacity.get("cpu"))
    if counts := [each for each in (int_or_default(configuration.get("maxPods")) * 1000, per_core) if each > 0]:
        limits["pods"] = min(counts)
    return {
        name: left
        for name, left in limits.items()
        if name in capacity and left < _milli(status["allocatable"].get(name))
    }


def _admission_order(pod: Object) -> tuple[bool, str]:
    """The kubelet admits the oldest pods first (HandlePodAdditions). A critical one would preempt the others."""
    is_static = "kubernetes.io/config.mirror" in pod["metadata"].get("annotations", {})
    is_critical = is_static or pod["spec"].get("priority", 0) >= _CRITICAL_PRIORITY
    return not is_critical, pod["metadata"].get("creationTimestamp", "")


def allocatable_amounts(capacity: Mapping[str, Any], configuration: Mapping[str, Any]) -> dict[str, int]:
    """Return the allocatable CPU, memory and storage in thousandths. Raise ValueError for an invalid reservation."""
    known = ((name, signal) for name, (signal, _unit, _size) in _RESOURCES.items() if name in capacity)
    return {name: max(0, _allocatable(name, signal, capacity, configuration)) for name, signal in known}


def _allocatable(name: str, signal: str, capacity: Mapping[str, Any], configuration: Mapping[str, Any]) -> int:
    total = _milli(capacity.get(name))
    reserved = [dict(configuration.get(field) or {}).get(name) for field in ("kubeReserved", "systemReserved")]
    if name == "cpu" and (cpus := configuration.get("reservedSystemCPUs")):  # It replaces both.
        reserved = [_cpu_count(str(cpus))]
    reserved += [amount for key, amount in capacity.items() if name == "memory" and key.startswith("hugepages-")]
    return total - sum(map(_milli, reserved)) - eviction_threshold(configuration, signal, total)


def _cpu_count(cpus: str) -> int:
    """Return the size of a list such as 0-2,5 (k8s.io/utils cpuset.Parse)."""
    count, end = 0, 0
    for first, last in sorted((int(part.split("-")[0]), int(part.split("-")[-1])) for part in cpus.split(",")):
        count += max(0, last + 1 - max(first, end))
        end = max(end, last + 1)
    return count


def eviction_threshold(configuration: Mapping[str, Any], signal: str, total: int) -> int:
    """Return the hard threshold that a KubeletConfiguration sets, or 0. Like `total`, it is in thousandths."""
    threshold = str(dict(configuration.get("evictionHard") or {}).get(signal) or 0)
    # 100% disables a threshold.
    return int(total * (float(threshold[:-1]) % 100) / 100) if threshold.endswith("%") else _milli(threshold)


def _milli(value: object) -> int:
    return parse_quantity(value).milli_value()
