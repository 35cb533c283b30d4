# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The smallest changes that make a pod Guaranteed, verified by computing the class again.

A request is raised to its limit, or the limit is lowered to the request. If neither is set, the scheduler's defaults
for containers without requests apply (Kubernetes `pkg/scheduler/util/pod_resources.go`).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple, Optional

from ..api.objects import Object
from ..api.quantity import ZERO, Quantity, parse_quantity
from ..api.versions import FeatureGates
from .defaulting import default_pod_spec
from .limit_ranges import LimitRange
from .qos import GUARANTEED, QOS_RESOURCES, ResourceOwner, qos_class, resource_owners, uses_pod_level
from .requests import aggregate_containers, pod_requests
from .resource_lists import LIMITS, REQUESTS, all_containers, quantities, resources_of
from .resource_names import CPU

_SCHEDULER_DEFAULTS = {CPU: parse_quantity("100m"), "memory": parse_quantity("200Mi")}


class FieldChange(NamedTuple):
    """A field of a pod spec with its value in the manifest (None: absent) and the value that it needs."""

    field: str
    before: Optional[str]
    after: str


def to_guaranteed(
    spec: Object, gates: FeatureGates, limit_ranges: Sequence[LimitRange] = (), keeps: str = LIMITS
) -> list[FieldChange]:
    """Return the changes to a pod spec that is not yet defaulted, or none if it is already Guaranteed.

    Where a request and its limit differ, `keeps` names the one that stays.
    """

    def stored_with(changes: list[FieldChange]) -> Object:
        return default_pod_spec(_apply(spec, changes) if changes else spec, gates, limit_ranges=limit_ranges)

    stored = stored_with([])
    if qos_class(stored, gates) == GUARANTEED:
        return []
    pod_level = uses_pod_level(stored, gates)
    changes: list[FieldChange] = []
    for owner, defaulted in zip(resource_owners(spec, pod_level), resource_owners(stored, pod_level)):
        targets = _pod_level_limits(stored, keeps) if pod_level else _container_limits(defaulted.value, keeps)
        changes += _changes(owner, defaulted.value, targets)
    if pod_level:
        changes += _pod_level_requests(spec, stored_with(changes))
        # Defaulting can make a change redundant once the others are applied.
        for change in tuple(changes):
            others = [other for other in changes if other is not change]
            if qos_class(stored_with(others), gates) == GUARANTEED:
                changes = others
    return changes if qos_class(stored_with(changes), gates) == GUARANTEED else []


def requests_after(
    spec: Object, changes: list[FieldChange], gates: FeatureGates, limit_ranges: Sequence[LimitRange]
) -> Mapping[str, Quantity]:
    """Return the effective requests of a pod with the changes."""
    return pod_requests(default_pod_spec(_apply(spec, changes), gates, limit_ranges=limit_ranges), gates)


def _apply(spec: Object, changes: list[FieldChange]) -> Object:
    result = dict(spec)
    owners = {"": result}
    for name in ("initContainers", "containers"):
        result[name] = [dict(container or {}) for container in spec.get(name) or ()]
        owners.update((f"{name}[{index}].", container) for index, container in enumerate(result[name]))
    for change in changes:
        path, field = change.field.split("resources.")
        kind, name = field.split(".")
        owner = owners[path]
        owner["resources"] = {**(owner.get("resources") or {}), kind: {**resources_of(owner, kind), name: change.after}}
    return result


def _container_limits(container: Object, keeps: str) -> dict[str, Quantity]:
    """Prefer the amount that stays, then the other one, then the scheduler's default."""
    lists = [*(quantities(resources_of(container, kind)) for kind in (keeps, LIMITS, REQUESTS)), _SCHEDULER_DEFAULTS]
    return {name: next(each[name] for each in lists if each.get(name, ZERO).sign() > 0) for name in QOS_RESOURCES}


def _pod_level_limits(spec: Object, keeps: str) -> dict[str, Quantity]:
    """A pod-level limit must also cover the containers' total requests and each container's limit."""
    lists = [resources_of(spec, REQUESTS), resources_of(spec, keeps)]
    lists += [resources_of(container, LIMITS) for container in all_containers(spec)]
    amounts = [*map(quantities, lists), aggregate_containers(spec, REQUESTS)]
    largest = {name: max((each[name] for each in amounts if name in each), default=ZERO) for name in QOS_RESOURCES}
    return {name: amount if amount > ZERO else _SCHEDULER_DEFAULTS[name] for name, amount in largest.items()}


def _changes(owner: ResourceOwner, defaulted: Object, targets: Mapping[str, Quantity]) -> Iterator[FieldChange]:
    """Set limits and requests to the targets. A missing request needs no change, because it defaults to the limit."""
    requests = resources_of(owner.value, REQUESTS)
    for name, target in targets.items():
        if parse_quantity(resources_of(defaulted, LIMITS).get(name)) != target:
            yield _change(owner.path, owner.value, LIMITS, name, target)
        if name in requests and parse_quantity(requests[name]) != target:
            yield _change(owner.path, owner.value, REQUESTS, name, target)


def _pod_level_requests(spec: Object, stored: Object) -> Iterator[FieldChange]:
    """Set the pod-level requests that would otherwise default to the containers' total."""
    for name in QOS_RESOURCES:
        limit = parse_quantity(resources_of(stored, LIMITS).get(name))
        if parse_quantity(resources_of(stored, REQUESTS).get(name)) != limit:
            yield _change("", spec, REQUESTS, name, limit)


def _change(path: str, owner: Object, kind: str, name: str, target: Quantity) -> FieldChange:
    value = resources_of(owner, kind).get(name)
    before = None if value is None else parse_quantity(value).canonical()
    return FieldChange(f"{path}resources.{kind}.{name}", before, target.canonical())
