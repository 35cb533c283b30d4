# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requirements for requests and limits after defaulting. `kind` is `request` or `limit`."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from .....module_utils._kube.api.quantity import ZERO, Quantity, QuantityError, parse_quantity
from .....module_utils._kube.resources.resource_names import CPU, EPHEMERAL_STORAGE, HUGEPAGES, MEMORY
from .....module_utils._kube.results.qos import ContainerQos, QosResult
from .....module_utils._kube.results.workload import WorkloadReport
from ..field import Field, closest
from .requirement import Violation

_NATIVE = (CPU, MEMORY, EPHEMERAL_STORAGE)


class ResourcesSet(NamedTuple):
    """`requests_set`, `limits_set`: every container sets these resources."""

    kind: str
    names: tuple[str, ...]

    @classmethod
    def parse(cls, kind: str, field: Field) -> ResourcesSet:
        names = (CPU, MEMORY) if field.value is True else field.strings()
        _validate_names(field, names)
        return cls(kind, names)

    def violations(self, workload: WorkloadReport) -> Iterator[Violation]:
        if workload.qos is None:
            return
        in_containers = {name for each in workload.qos.containers for name in _amounts(each, self.kind)}
        if set(self.names) <= set(_amounts(workload.qos, self.kind)) - in_containers:
            return  # Pod-level resources cover the containers (KEP-2837).
        for container in _containers(workload):
            if missing := " and ".join(name for name in self.names if name not in _amounts(container, self.kind)):
                field = f"resources.{self.kind}s"
                message = f'container "{container.name}" has no {missing} {self.kind}'
                yield Violation(message, f"set {field} for {missing}", f"{container.path}.{field}")


class MaxResources(NamedTuple):
    """`max_requests`, `max_limits`: the pod, including overhead, stays within these amounts."""

    kind: str
    maximums: Mapping[str, Quantity]

    @classmethod
    def parse(cls, kind: str, field: Field) -> MaxResources:
        entries = _resource_map(field, "{cpu: 2, memory: 4Gi}")
        return cls(kind, {name: _quantity(entry) for name, entry in entries.items()})

    def violations(self, workload: WorkloadReport) -> Iterator[Violation]:
        if workload.qos is None:
            return
        for name, maximum in self.maximums.items():
            amount = _amounts(workload.qos, self.kind).get(name)
            allowed = f"at most {maximum.canonical()} is allowed"
            if amount is None and self.kind == "limit":
                yield Violation(f"{name} has no limit, {allowed}", f"set a {name} limit")
            elif amount is not None and amount > maximum:
                fix = f"lower the {self.kind}s of its containers by at least {(amount - maximum).canonical()} in total"
                yield Violation(f"the {self.kind} for {name} is {amount.canonical()}, {allowed}", fix)


class MaxRatio(NamedTuple):
    """`limit_to_request`: no container's limit exceeds this multiple of its request."""

    ratios: Mapping[str, float]

    @classmethod
    def parse(cls, field: Field) -> MaxRatio:
        for ratio in _resource_map(field, "{memory: 1, cpu: 4}").values():
            is_number = isinstance(ratio.value, (int, float)) and not isinstance(ratio.value, bool)
            ratio.require(is_number and ratio.value >= 1, "a number of at least 1")
        return cls(field.value)

    def violations(self, workload: WorkloadReport) -> Iterator[Violation]:
        for container in _containers(workload):
            for name, ratio in self.ratios.items():
                request, limit = container.requests.get(name), container.limits.get(name)
                if request is not None and limit is not None and limit.milli_value() > ratio * request.milli_value():
                    usage = f"may use {limit.canonical()} of {name} and requests {request.canonical()}"
                    message = f'container "{container.name}" {usage}: more than {ratio:g} times as much'
                    fix = f"raise the request or lower the limit of {name}"
                    yield Violation(message, fix, f"{container.path}.resources")


def _containers(workload: WorkloadReport) -> list[ContainerQos]:
    return [each for each in workload.qos.containers if each.role != "ephemeral"] if workload.qos else []


def _amounts(owner: QosResult | ContainerQos, kind: str) -> Mapping[str, Quantity]:
    return owner.requests if kind == "request" else owner.limits


def _resource_map(field: Field, example: str) -> dict[str, Field]:
    if not field.require(isinstance(field.value, Mapping) and field.value, f"a mapping such as {example}"):
        return {}
    _validate_names(field, map(str, field.value))
    return {name: field.get(name) for name in field.value}


def _validate_names(field: Field, names: Iterable[str]) -> None:
    for name in names:
        if name not in _NATIVE and not name.startswith(HUGEPAGES) and "/" not in name:
            expected = f"{', '.join(_NATIVE)}, {HUGEPAGES}<size>, or a name with its domain"
            field.get(name).report("no such resource", closest(name, _NATIVE, cutoff=0.7) or expected)


def _quantity(field: Field) -> Quantity:
    try:
        return parse_quantity(field.value)
    except QuantityError:
        field.require(False, "a quantity such as 500m or 2Gi")
        return ZERO
