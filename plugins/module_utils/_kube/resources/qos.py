# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The QoS class of a pod, and the reason for it.

- BestEffort: nothing requests or limits cpu or memory.
- Guaranteed: everything has a limit for both cpu and memory, and requests equal to them.
- Burstable: any other pod.

Init containers count, and zero counts as absent. Up to 1.36 upstream compares the sums, since 1.37 each container;
the results differ only for invalid pods. Source: Kubernetes `pkg/apis/core/v1/helper/qos/qos.go` (1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from ..api.objects import Object
from ..api.quantity import parse_quantity
from ..api.versions import FeatureGates
from .requests import is_pod_level_set
from .resource_lists import (
    LIMITS,
    REQUESTS,
    all_containers,
    containers,
    in_millis,
    init_containers,
    is_sidecar,
    resources_of,
)
from .resource_names import CPU, MEMORY

GUARANTEED, BURSTABLE, BEST_EFFORT = "Guaranteed", "Burstable", "BestEffort"
QOS_CLASSES = (GUARANTEED, BURSTABLE, BEST_EFFORT)
QOS_RESOURCES = (CPU, MEMORY)

_MAX_REASONS = 4


class ResourceOwner(NamedTuple):
    """A container or the pod spec itself, with its name in messages and its path prefix."""

    title: str
    path: str
    value: Object


def qos_class(spec: Object, gates: FeatureGates) -> str:
    """Return the QoS class of a defaulted pod spec."""
    owners = (spec,) if uses_pod_level(spec, gates) else tuple(all_containers(spec))
    blocks = [(resources_of(owner, REQUESTS), resources_of(owner, LIMITS)) for owner in owners]
    if not gates.has("qos compares each container"):
        return _class_of_sums(blocks)
    classes = {_class_of(requests, limits) for requests, limits in blocks}
    if len(classes) > 1:
        return BURSTABLE
    return classes.pop() if classes else BEST_EFFORT


def uses_pod_level(spec: Object, gates: FeatureGates) -> bool:
    """Return whether `spec.resources` alone decides the class. Since 1.38, it must set cpu or memory."""
    if spec.get("resources") is None or not gates.enabled("PodLevelResources"):
        return False
    names = {*resources_of(spec, REQUESTS), *resources_of(spec, LIMITS)}
    if names and gates.has("qos ignores pod level hugepages"):
        return not names.isdisjoint(QOS_RESOURCES)
    return not gates.enabled("PodLevelResourcesFixKubeletQOSClass") or is_pod_level_set(spec, gates)


def resource_owners(spec: Object, pod_level: bool) -> Iterator[ResourceOwner]:
    """Yield the pod spec if `pod_level` is true, otherwise all init and regular containers."""
    if pod_level:
        yield ResourceOwner("the pod level", "", spec)
        return
    for index, container in enumerate(init_containers(spec)):
        title = "sidecar" if is_sidecar(container) else "init container"
        yield ResourceOwner(f'{title} "{container.get("name")}"', f"initContainers[{index}].", container)
    for index, container in enumerate(containers(spec)):
        yield ResourceOwner(f'container "{container.get("name")}"', f"containers[{index}].", container)


def qos_reason(spec: Object, gates: FeatureGates, qos: str) -> str:
    """Explain why a defaulted pod spec has the class `qos`."""
    pod_level = uses_pod_level(spec, gates)
    if qos == GUARANTEED:
        where = "at the pod level" if pod_level else "in every container"
        return f"cpu and memory have limits {where}, and the requests equal them"
    if qos == BEST_EFFORT:
        if not pod_level:
            return "no container requests or limits cpu or memory"
        return "spec.resources overrides the containers and sets neither cpu nor memory"
    owners = resource_owners(spec, pod_level)
    reasons = [f"{owner.title} {reason}" for owner in owners for reason in _burstable_reasons(owner.value)]
    more = f"; {len(reasons) - _MAX_REASONS} more" if len(reasons) > _MAX_REASONS else ""
    return "; ".join(reasons[:_MAX_REASONS]) + more


def _burstable_reasons(value: Object) -> Iterator[str]:
    requests, limits = resources_of(value, REQUESTS), resources_of(value, LIMITS)
    for name in QOS_RESOURCES:
        request, limit = _positive(requests, name), _positive(limits, name)
        if not limit:
            yield f"has no {name} limit" if request else f"neither requests nor limits {name}"
        elif request != limit:
            requested = parse_quantity(requests[name]).canonical() if name in requests else "none"
            yield f"has a {name} request ({requested}) that isn't its limit ({parse_quantity(limits[name])})"


def _class_of(requests: Object, limits: Object) -> str:
    """Return the class of one container or of the pod level (requirementsQOS, since 1.37)."""
    if not requests and not limits:
        return BEST_EFFORT
    amounts = []
    for name in QOS_RESOURCES:
        request = in_millis(requests[name]) if name in requests else 0
        limit = in_millis(limits[name]) if name in limits else 0
        if request != limit:
            return BURSTABLE
        amounts.append(request)
    if not all(amounts):
        return BURSTABLE if any(amounts) else BEST_EFFORT
    return GUARANTEED


def _class_of_sums(blocks: list[tuple[Object, Object]]) -> str:
    """Return the class from the sums of all positive amounts (ComputePodQOS, up to 1.36)."""
    requests = {name: sum(_positive(block[0], name) for block in blocks) for name in QOS_RESOURCES}
    limits = {name: sum(_positive(block[1], name) for block in blocks) for name in QOS_RESOURCES}
    if not any(requests.values()) and not any(limits.values()):
        return BEST_EFFORT
    complete = all(_positive(block[1], name) for block in blocks for name in QOS_RESOURCES)
    return GUARANTEED if complete and requests == limits else BURSTABLE


def _positive(amounts: Object, name: str) -> int:
    return max(0, in_millis(amounts[name])) if name in amounts else 0
