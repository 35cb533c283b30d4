# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The defaults and constraints that LimitRanges apply to pods and claims.

Source: Kubernetes `plugin/pkg/admission/limitranger/admission.go` (1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import NamedTuple, Optional

from ..api.amount import MAX_INT64
from ..api.objects import Object
from ..api.quantity import ZERO, Quantity
from ..api.versions import FeatureGates
from .requests import aggregate_containers, pod_level_resources
from .resource_lists import LIMITS, REQUESTS, containers, init_containers, quantities, resources_of, rounded_quantities

Amounts = Mapping[str, Quantity]

CLAIM, CONTAINER, POD = "PersistentVolumeClaim", "Container", "Pod"
_MAX_MILLI = MAX_INT64 // 1000


class Constraints(NamedTuple):
    """The constraints of one item of a LimitRange."""

    type: str
    minimum: Amounts
    maximum: Amounts
    ratio: Amounts


class LimitRange(NamedTuple):
    """A defaulted LimitRange: the default requests and limits of containers, and the constraints."""

    name: str
    requests: Mapping[str, str]
    limits: Mapping[str, str]
    constraints: tuple[Constraints, ...]


def is_limit_range(document: Object) -> bool:
    """Return whether the object is a LimitRange."""
    return document.get("kind") == "LimitRange" and document.get("apiVersion") in (None, "", "v1")


def parse_limit_range(document: Object) -> LimitRange:
    """Parse a LimitRange whose fields have the right types. Amounts are rounded up to thousandths."""
    requests: dict[str, str] = {}
    limits: dict[str, str] = {}
    constraints = []
    for item in (document.get("spec") or {}).get("limits") or ():
        entry = item or {}
        kind = str(entry.get("type") or "")
        bounds = (rounded_quantities(entry.get(name)) for name in ("min", "max", "maxLimitRequestRatio"))
        constraints.append(Constraints(kind, *bounds))
        default, request = item_defaults(entry)
        if kind == CONTAINER:
            limits.update({name: amount.canonical() for name, amount in default.items()})
            requests.update({name: amount.canonical() for name, amount in request.items()})
    name = str((document.get("metadata") or {}).get("name") or "")
    return LimitRange(name, requests, limits, tuple(constraints))


def item_defaults(entry: Object) -> tuple[dict[str, Quantity], dict[str, Quantity]]:
    """Return the default limits and default requests of an item (SetDefaults_LimitRangeItem)."""
    limits, requests = rounded_quantities(entry.get("default")), rounded_quantities(entry.get("defaultRequest"))
    if entry.get("type") != CONTAINER:
        return limits, requests
    limits = {**rounded_quantities(entry.get("max")), **limits}
    return limits, {**rounded_quantities(entry.get("min")), **limits, **requests}


def with_defaults(container: Object, ranges: Sequence[LimitRange]) -> Object:
    """Return the container with default requests and limits. The first LimitRange wins (mergeContainerResources)."""
    for limit_range in ranges:
        defaults = {REQUESTS: limit_range.requests, LIMITS: limit_range.limits}
        if any(name not in resources_of(container, kind) for kind, names in defaults.items() for name in names):
            merged = {kind: {**each, **resources_of(container, kind)} for kind, each in defaults.items() if each}
            container = {**container, "resources": {**(container.get("resources") or {}), **merged}}
    return container


def violations(spec: Object, ranges: Sequence[LimitRange], gates: FeatureGates) -> list[str]:
    """Return the messages with which the API server forbids a defaulted pod."""
    return [
        message
        for limit_range in ranges
        for item in limit_range.constraints
        for requests, limits in _constrained_resources(spec, item.type, gates)
        for check in (_check_minimum, _check_maximum, partial(_check_ratio, gates))
        for message in check(item, requests, limits)
    ]


def defaults_below_requests(spec: Object, ranges: Sequence[LimitRange]) -> Iterator[str]:
    """Yield a message for each default limit that makes a pod invalid. `spec` does not have the defaults yet."""
    for container in (*containers(spec), *init_containers(spec)):
        limits = quantities(resources_of(with_defaults(container, ranges), LIMITS))
        for name, request in quantities(resources_of(container, REQUESTS)).items():
            if name in limits and name not in resources_of(container, LIMITS) and request > limits[name]:
                yield f"the request {request} must be less than or equal to the default {name} limit of {limits[name]}"


def claim_violations(requests: Amounts, ranges: Sequence[LimitRange]) -> Iterator[str]:
    """Yield the messages with which the API server forbids a claim (PersistentVolumeClaimValidateLimitFunc)."""
    for item in (each for limit_range in ranges for each in limit_range.constraints if each.type == CLAIM):
        yield from _check_minimum(item, requests, {})
        for name, enforced in item.maximum.items():
            if name in requests and requests[name] > enforced:
                yield f"maximum {name} usage per {CLAIM} is {enforced}, but request is {requests[name]}"


def _constrained_resources(spec: Object, item_type: str, gates: FeatureGates) -> Iterator[list[Amounts]]:
    regular_first = [*containers(spec), *init_containers(spec)]
    if item_type == CONTAINER:
        for container in regular_first:
            yield [quantities(resources_of(container, kind)) for kind in (REQUESTS, LIMITS)]
    elif item_type == POD and regular_first:
        yield [aggregate_containers(spec, kind) | pod_level_resources(spec, kind, gates) for kind in (REQUESTS, LIMITS)]


def _check_minimum(item: Constraints, requests: Amounts, limits: Amounts) -> Iterator[str]:
    for name, enforced in item.minimum.items():
        request, limit, minimum = comparable_values(requests.get(name), limits.get(name), enforced)
        rule = f"minimum {name} usage per {item.type} is {enforced}"
        if name not in requests:
            yield f"{rule}.  No request is specified"
        elif request < minimum:
            yield f"{rule}, but request is {requests[name]}"
        elif name in limits and limit < minimum:
            yield f"{rule}, but limit is {limits[name]}"


def _check_maximum(item: Constraints, requests: Amounts, limits: Amounts) -> Iterator[str]:
    for name, enforced in item.maximum.items():
        request, limit, maximum = comparable_values(requests.get(name), limits.get(name), enforced)
        rule = f"maximum {name} usage per {item.type} is {enforced}"
        if name not in limits:
            yield f"{rule}.  No limit is specified"
        elif limit > maximum:
            yield f"{rule}, but limit is {limits[name]}"
        elif name in requests and request > maximum:
            yield f"{rule}, but request is {requests[name]}"


def _check_ratio(gates: FeatureGates, item: Constraints, requests: Amounts, limits: Amounts) -> Iterator[str]:
    is_exact = gates.has("limit ratios are compared exactly")
    for name, enforced in item.ratio.items():
        request, limit, _ratio = comparable_values(requests.get(name), limits.get(name), enforced)
        scale, maximum = (1000, enforced.milli_value()) if enforced.value() <= _MAX_MILLI else (1, enforced.value())
        rule = f"{name} max limit to request ratio per {item.type} is {enforced}"
        if not request:
            yield f"{rule}, but no request is specified or request is 0"
        elif not limit:
            yield f"{rule}, but no limit is specified or limit is 0"
        elif limit * scale > maximum * request if is_exact else limit / request * scale > float(maximum):
            yield f"{rule}, but provided ratio is {limit / request:.6f}"


def comparable_values(*amounts: Optional[Quantity]) -> list[int]:
    """Return the amounts in thousandths, or in units if one would overflow (requestLimitEnforcedValues)."""
    values = [(amount or ZERO).value() for amount in amounts]
    return values if max(values) > _MAX_MILLI else [(amount or ZERO).milli_value() for amount in amounts]
