# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The total requests and limits of a pod, with sidecars, pod-level resources, overhead and in-place resizes.

Pod specs must be defaulted. An invalid quantity raises `QuantityError`.
Source: component-helpers `resource/helpers.go` PodRequests and PodLimits (0.28 - 0.38).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Optional, TypeVar

from ..api.amount import MAX_INT64
from ..api.objects import Object, mappings
from ..api.quantity import Quantity, parse_quantity
from ..api.versions import FeatureGates
from .resource_lists import (
    LIMITS,
    REQUESTS,
    all_containers,
    init_containers,
    is_sidecar,
    millis,
    quantities,
    resources_of,
)
from .resource_names import CPU, MEMORY, is_limit_only, is_pod_level

Amount = TypeVar("Amount", int, Quantity)
Millis = dict[str, int]

_RESIZE_FIELDS = ("allocatedResources", "resources")
_EXTRA = "extraNodeAllocatableResources"
_STATUS_LISTS = ("containerStatuses", "initContainerStatuses")
_POD_LEVEL_RESIZE = "InPlacePodLevelResourcesVerticalScaling"


def pod_requests(spec: Object, gates: FeatureGates) -> dict[str, Quantity]:
    """Return the total requests, including overhead."""
    totals = aggregate_containers(spec, REQUESTS) | pod_level_resources(spec, REQUESTS, gates)
    return _add(totals, quantities(spec.get("overhead")))


def pod_limits(spec: Object, gates: FeatureGates) -> dict[str, Quantity]:
    """Return the total limits. Overhead is added only to limits that are not zero."""
    totals = container_limits(spec, gates) | pod_level_resources(spec, LIMITS, gates)
    return _add(totals, {name: amount for name, amount in quantities(spec.get("overhead")).items() if totals.get(name)})


def memory_limit(container: Object, spec: Object, gates: FeatureGates) -> int:
    """Return the bytes at which the kernel kills a container: its own limit, or else that of the pod level, or 0."""
    own = parse_quantity(resources_of(container, LIMITS).get(MEMORY))
    return (own or pod_level_resources(spec, LIMITS, gates).get(MEMORY, own)).value()


def container_limits(spec: Object, gates: FeatureGates) -> dict[str, Quantity]:
    """Return the containers' total limits. Since 1.38, cpu and memory have none if one container has none."""
    totals = aggregate_containers(spec, LIMITS)
    if gates.has("partial limits have no total"):
        for name in (CPU, MEMORY):
            limits = (resources_of(container, LIMITS).get(name) for container in all_containers(spec))
            if not all(map(parse_quantity, limits)):
                totals.pop(name, None)
    return {name: amount for name, amount in totals.items() if not is_limit_only(name, gates)}


def aggregate_containers(spec: Object, kind: str) -> dict[str, Quantity]:
    """Return the containers' total requests or limits, or the peak during initialization if that is higher."""
    return _aggregate(spec, [quantities(resources_of(container, kind)) for container in all_containers(spec)])


def pod_level_resources(spec: Object, kind: str, gates: FeatureGates) -> dict[str, Quantity]:
    """Return the requests or limits in `spec.resources`, for the resources that it supports."""
    return quantities(_pod_level(spec, kind, gates))


def is_pod_level_set(spec: Object, gates: FeatureGates) -> bool:
    """Return whether `spec.resources` sets a supported resource, even to zero (IsPodLevelResourcesSet)."""
    return bool(_pod_level(spec, REQUESTS, gates) or _pod_level(spec, LIMITS, gates))


def effective_requests(
    spec: Object,
    status: Optional[Object],
    gates: FeatureGates,
    *,
    use_pod_level: bool = True,
    missing: Optional[Mapping[str, int]] = None,
) -> dict[str, int]:
    """Return the requests that the scheduler counts: cpu in thousandths, other resources rounded up to units.

    `missing` has the amounts, in the same units, for containers that do not request a resource.
    """
    defaults = {name: amount if name == CPU else amount * 1000 for name, amount in (missing or {}).items()}
    status = resize_status(status) if status and gates.enabled("InPlacePodVerticalScaling") else {}
    if not status:
        totals = _spec_requests(spec, defaults)
    elif gates.has("resize compares totals"):
        totals = _max_of_totals(spec, status, defaults, gates)
    else:
        totals = _total_of_maxima(spec, status, defaults)
    if use_pod_level:
        totals.update(_pod_level_requests(spec, status, gates))
    _add(totals, millis(spec.get("overhead")))
    return {name: min(amount if name == CPU else -(-amount // 1000), MAX_INT64) for name, amount in totals.items()}


def resize_status(status: Object) -> dict[str, Any]:
    """Return the fields of a pod status that affect `effective_requests`, or an empty mapping if there are none."""
    result = {name: status[name] for name in (*_RESIZE_FIELDS, _EXTRA) if status.get(name) is not None}
    entries = (entry for kind in _STATUS_LISTS for entry in status.get(kind) or ())
    if not (result or _is_infeasible(status) or any(name in entry for entry in entries for name in _RESIZE_FIELDS)):
        return {}
    fields = ("name", *_RESIZE_FIELDS)
    for kind in _STATUS_LISTS:
        result[kind] = [{name: entry[name] for name in fields if name in entry} for entry in status.get(kind) or ()]
    result["conditions"] = [each for each in status.get("conditions") or () if each.get("type") == "PodResizePending"]
    return result


def _spec_requests(spec: Object, defaults: Millis) -> Millis:
    return _aggregate(spec, [defaults | millis(resources_of(each, REQUESTS)) for each in all_containers(spec)])


def _total_of_maxima(spec: Object, status: Object, defaults: Millis) -> Millis:
    """Up to 1.36, each running container counts the largest of its desired, allocated and actuated requests."""
    amounts = []
    for index, (container, entry) in enumerate(_with_statuses(spec, status)):
        requests = millis(resources_of(container, REQUESTS))
        running = index >= len(init_containers(spec)) or is_sidecar(container)
        if running and entry.get("resources") is not None:
            requests = _max_with_status({} if _is_infeasible(status) else requests, entry)
        amounts.append(defaults | requests)
    return _aggregate(spec, amounts)


def _max_of_totals(spec: Object, status: Object, defaults: Millis, gates: FeatureGates) -> Millis:
    """Since 1.37, the desired, allocated and actuated requests are summed separately, and the largest sum counts."""
    infeasible, extra = _is_infeasible(status), _extra_requests(status, gates)
    allocated, actuated = _allocated_and_actuated(status)
    if gates.enabled(_POD_LEVEL_RESIZE) and allocated is not None and actuated is not None:
        totals = _without_overhead(_maximize(millis(allocated), millis(actuated)), spec, gates)
    else:
        all_allocated, all_actuated = [], []
        for container, entry in _with_statuses(spec, status):
            allocated, actuated = _allocated_and_actuated(entry)
            if allocated is None and not infeasible:
                allocated = resources_of(container, REQUESTS)
            all_allocated.append(defaults | millis(allocated))
            all_actuated.append(defaults | millis(allocated if actuated is None else actuated))
        totals = _maximize(_add(_aggregate(spec, all_allocated), extra), _aggregate(spec, all_actuated))
    return totals if infeasible else _maximize(totals, _add(_spec_requests(spec, defaults), extra))


def _extra_requests(status: Object, gates: FeatureGates) -> Millis:
    """Return the cpu and memory that the devices of a pod take from its node (KEP-5517)."""
    if not gates.has("statuses have extra requests") or not gates.enabled("DRANodeAllocatableResources"):
        return {}
    return next(
        (millis(each.get(REQUESTS)) for each in mappings(status.get(_EXTRA)) if not each.get("containerName")), {}
    )


def _without_overhead(amounts: Millis, spec: Object, gates: FeatureGates) -> Millis:
    """The pod-level status includes the overhead. Up to 1.37, it is counted twice."""
    overhead = millis(spec.get("overhead")) if gates.has("pod level status includes the overhead") else {}
    return {name: max(0, amount - overhead[name]) if name in overhead else amount for name, amount in amounts.items()}


def _pod_level_requests(spec: Object, status: Object, gates: FeatureGates) -> Millis:
    desired = millis(_pod_level(spec, REQUESTS, gates))
    fields = _RESIZE_FIELDS if gates.has("pod level status includes the overhead") else ("resources",)
    if not desired or all(status.get(name) is None for name in fields) or not gates.enabled(_POD_LEVEL_RESIZE):
        return desired
    reported = _without_overhead(_max_with_status({}, status), spec, gates)
    totals = _maximize({} if _is_infeasible(status) else dict(desired), reported)
    if gates.has("resize compares totals"):
        return {name: amount for name, amount in totals.items() if is_pod_level(name, gates)}
    return {name: totals.get(name, 0) for name in desired}


def _pod_level(spec: Object, kind: str, gates: FeatureGates) -> Object:
    if not spec.get("resources") or not gates.enabled("PodLevelResources"):
        return {}
    return {name: value for name, value in resources_of(spec, kind).items() if is_pod_level(name, gates)}


def _is_infeasible(status: Object) -> bool:
    """Return whether the kubelet has rejected the pending resize. The desired requests do not count then."""
    for condition in status.get("conditions") or ():
        if condition.get("type") == "PodResizePending":
            return bool(condition.get("reason") == "Infeasible")
    return False


def _with_statuses(spec: Object, status: Object) -> list[tuple[Object, Object]]:
    entries = [entry for kind in _STATUS_LISTS for entry in status[kind]]
    by_name = {entry.get("name"): entry for entry in reversed(entries)}
    return [(container, by_name.get(container.get("name"), {})) for container in all_containers(spec)]


def _allocated_and_actuated(status: Object) -> tuple[Optional[Object], Optional[Object]]:
    return status.get("allocatedResources"), (status.get("resources") or {}).get(REQUESTS)


def _max_with_status(desired: Millis, status: Object) -> Millis:
    allocated, actuated = _allocated_and_actuated(status)
    return _maximize(_maximize(desired, millis(actuated)), millis(allocated))


def _aggregate(spec: Object, amounts: Sequence[dict[str, Amount]]) -> dict[str, Amount]:
    """Combine one resource list per container, in the order of `all_containers` (aggregateContainerResourcesByFn)."""
    running: dict[str, Amount] = {}
    sidecars: dict[str, Amount] = {}
    peak: dict[str, Amount] = {}
    init = init_containers(spec)
    for resources in amounts[len(init) :]:
        _add(running, resources)
    for container, resources in zip(init, amounts):
        # A sidecar keeps running while all later containers run (KEP-753).
        if is_sidecar(container):
            _add(running, resources)
            _maximize(peak, _add(sidecars, resources))
        else:
            _maximize(peak, _add(dict(resources), sidecars))
    return _maximize(running, peak)


def _add(totals: dict[str, Amount], amounts: Mapping[str, Amount]) -> dict[str, Amount]:
    """Add `amounts` to `totals` in place, and return `totals`."""
    for name, amount in amounts.items():
        totals[name] = totals[name] + amount if name in totals else amount
    return totals


def _maximize(totals: dict[str, Amount], amounts: Mapping[str, Amount]) -> dict[str, Amount]:
    """Raise `totals` to `amounts` in place, and return `totals`."""
    for name, amount in amounts.items():
        if name not in totals or amount > totals[name]:
            totals[name] = amount
    return totals
