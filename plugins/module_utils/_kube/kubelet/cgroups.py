# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cgroup values that a kubelet with the default configuration sets for a pod and its containers.

Source: Kubernetes `pkg/kubelet/cm/helpers_linux.go` ResourceConfigForPod, `pkg/kubelet/cm/cpumanager/policy_static.go`
and `pkg/kubelet/kuberuntime/kuberuntime_container_linux.go` (1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple, Optional, Union

from ..api.objects import Object
from ..api.quantity import Quantity, QuantityError, parse_quantity
from ..api.versions import FeatureGates
from ..resources.qos import BEST_EFFORT, BURSTABLE, GUARANTEED
from ..resources.requests import is_pod_level_set, pod_level_resources, pod_limits, pod_requests
from ..resources.resource_lists import LIMITS, REQUESTS, all_containers, quantities, resources_of
from ..resources.resource_names import CPU, HUGEPAGES, MEMORY, is_hugepages

Values = dict[str, Union[int, str]]

CFS_PERIOD = 100_000
_MIN_QUOTA = 1_000
_SHARES_PER_CPU, _MIN_SHARES, _MAX_SHARES = 1024, 2, 262_144
_PAGE_SIZE = 4096
_THROTTLING_FACTOR = 9, 10
_HUGEPAGE_UNITS = ("B", "KB", "MB", "GB", "TB", "PB")


class NodeMemory(NamedTuple):
    """The memory of a node and, if the kubelet uses LimitedSwap, its swap, in bytes."""

    memory: Optional[int] = None
    swap: Optional[int] = None


def pod_cgroup(spec: Object, qos: str, gates: FeatureGates) -> dict[str, Values]:
    """Return the values of the pod's cgroup under the keys `v1` and `v2`."""
    requests, limits = pod_requests(spec, gates), pod_limits(spec, gates)
    cpu = _milli(requests.get(CPU)) if qos != BEST_EFFORT else 0
    quota = _milli(limits.get(CPU)) if _is_limited(spec, qos, CPU, gates) else 0
    memory = _bytes(limits.get(MEMORY)) if _is_limited(spec, qos, MEMORY, gates) else 0
    values = _values(cpu, quota, memory)
    _add_hugepages(values, requests)
    if _reserves_memory(gates) and requests.get(MEMORY):
        values["v2"]["memory.min"] = _bytes(requests[MEMORY])
    return values


def container_cgroup(
    container: Object, spec: Object, qos: str, gates: FeatureGates, node: NodeMemory, *, critical: bool = False
) -> dict[str, Values]:
    """Return the values of a container's cgroup. Missing limits fall back to the pod level."""
    requests, limits = quantities(resources_of(container, REQUESTS)), quantities(resources_of(container, LIMITS))
    pod_level = quantities(resources_of(spec, LIMITS)) if is_pod_level_set(spec, gates) else {}
    cpu_limit = limits.get(CPU) or pod_level.get(CPU)
    memory_limit = limits.get(MEMORY) or pod_level.get(MEMORY)
    values = _values(_milli(requests.get(CPU, cpu_limit)), _milli(cpu_limit), _bytes(memory_limit))
    _add_hugepages(values, {**pod_level, **limits})
    request, limit = _bytes(requests.get(MEMORY)), _bytes(limits.get(MEMORY))
    if _reserves_memory(gates):
        _add_memory_qos(values["v2"], request, limit)
    if gates.enabled("NodeSwap"):
        is_eligible = qos == BURSTABLE and not critical
        values["v2"]["memory.swap.max"] = _swap(request, limit, spec, node, gates) if is_eligible else 0
    return values


def exclusive_cpus(container: Object, spec: Object, qos: str, gates: FeatureGates) -> int:
    """Return how many CPUs the CPU manager's static policy reserves for the container."""
    if qos != GUARANTEED:
        return 0
    requests, limits = quantities(resources_of(container, REQUESTS)), quantities(resources_of(container, LIMITS))
    if is_pod_level_set(spec, gates):
        if not gates.enabled("PodLevelResourceManagers"):
            return 0
        if any(not requests.get(name) or requests[name] != limits.get(name) for name in (CPU, MEMORY)):
            return 0
    cpu = requests.get(CPU)
    return cpu.value() if cpu is not None and cpu.value() * 1000 == cpu.milli_value() else 0


def cpu_shares(milli: int) -> int:
    """Convert a CPU request to cgroup v1 shares (MilliCPUToShares)."""
    return max(_MIN_SHARES, min(_MAX_SHARES, milli * _SHARES_PER_CPU // 1000))


def cpu_weight(shares: int) -> int:
    """Map shares linearly from [2, 262144] to the cgroup v2 weights [1, 10000] (getCPUWeight)."""
    return 1 + (shares - 2) * 9999 // 262142


def cpu_quota(milli: int) -> int:
    """Convert a CPU limit to microseconds per period, or to 0 if there is no limit (MilliCPUToQuota)."""
    return max(milli * CFS_PERIOD // 1000, _MIN_QUOTA) if milli else 0


def _values(cpu: int, cpu_limit: int, memory_limit: int) -> dict[str, Values]:
    shares, quota = cpu_shares(cpu), cpu_quota(cpu_limit)
    return {
        "v1": {
            "cpu.shares": shares,
            "cpu.cfs_period_us": CFS_PERIOD,
            "cpu.cfs_quota_us": quota or -1,
            "memory.limit_in_bytes": memory_limit or -1,
        },
        "v2": {
            "cpu.weight": cpu_weight(shares),
            "cpu.max": f"{quota or 'max'} {CFS_PERIOD}",
            "memory.max": memory_limit or "max",
        },
    }


def _is_limited(spec: Object, qos: str, name: str, gates: FeatureGates) -> bool:
    """The cgroup of a Burstable pod has a limit only if every container or the pod level has one."""
    if qos != BURSTABLE:
        return qos == GUARANTEED
    if is_pod_level_set(spec, gates) and parse_quantity(resources_of(spec, LIMITS).get(name)):
        return True
    return all(parse_quantity(resources_of(container, LIMITS).get(name)) for container in all_containers(spec))


def _add_hugepages(values: dict[str, Values], amounts: Mapping[str, Quantity]) -> None:
    for name, amount in amounts.items():
        size = _page_size(name) if is_hugepages(name) else None
        if size:
            values["v1"][f"hugetlb.{size}.limit_in_bytes"] = amount.value()
            values["v2"][f"hugetlb.{size}.max"] = amount.value()


def _page_size(name: str) -> Optional[str]:
    """Return the kernel's name of a page size, such as 2MB for hugepages-2Mi (HugePageUnitSizeFromByteSize)."""
    try:
        size = parse_quantity(name[len(HUGEPAGES) :]).value()
    except QuantityError:
        return None
    unit = 0
    while size >= 1024 and unit < len(_HUGEPAGE_UNITS) - 1:
        size, unit = size // 1024, unit + 1
    return f"{size}{_HUGEPAGE_UNITS[unit]}" if size > 0 else None


def _reserves_memory(gates: FeatureGates) -> bool:
    """Up to 1.36, the feature gate enables memory QoS. Since 1.37, it also needs a policy that is off by default."""
    return gates.enabled("MemoryQoS") and not gates.has("memory qos needs a policy")


def _add_memory_qos(values: Values, request: int, limit: int) -> None:
    """Set memory.min and memory.high (KEP-2570). Without a limit, memory.high depends on the node and is omitted."""
    if request:
        values["memory.min"] = request
    if limit and request != limit:
        factor, divisor = _THROTTLING_FACTOR
        high = (request * divisor + (limit - request) * factor) // divisor // _PAGE_SIZE * _PAGE_SIZE
        if high > request:
            values["memory.high"] = high


def _swap(request: int, limit: int, spec: Object, node: NodeMemory, gates: FeatureGates) -> Union[int, str]:
    """Return the container's share of the swap, in proportion to its memory request (KEP-2400)."""
    if not node.swap or not node.memory or request > node.memory:
        return 0
    pod_request = pod_level_resources(spec, REQUESTS, gates).get(MEMORY)
    if pod_request and gates.has("swap follows the pod level"):  # IsContainerEligibleForSwap
        if pod_request == pod_limits({**spec, "overhead": None}, gates).get(MEMORY):
            return 0
        if not request and not limit:
            return "max"
    if request == limit:
        return 0
    return int(request / node.memory * node.swap)


def _milli(amount: Optional[Quantity]) -> int:
    return amount.milli_value() if amount is not None else 0


def _bytes(amount: Optional[Quantity]) -> int:
    return amount.value() if amount is not None else 0
