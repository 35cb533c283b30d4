# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate pod-level resources (KEP-2837): those of a pod after defaulting, those of a template as written.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` validatePodResources, validatePodResourceConsistency.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ...api.objects import Object
from ...api.quantity import Quantity
from ...resources.defaulting import default_pod_spec
from ...resources.requests import aggregate_containers
from ...resources.resource_lists import rounded_quantities
from ...resources.resource_names import PIDS, is_hugepages, is_limit_only, is_pod_level
from ..context import ValidationContext
from .resource_claims import validate_resource_claim_names
from .resources import Quantities, format_resource_name, validate_requirements, validate_resource_name

_SUPPORTED = ("cpu", "hugepages-", "memory")


def validate_pod_resources(context: ValidationContext, path: str) -> None:
    if context.os_name == "windows":
        context.errors.forbidden(path, "may not be set for a windows pod")
        return
    if context.spec["resources"].get("claims") is not None:
        context.errors.forbidden(f"{path}.claims", "claims may not be set for Resources at pod-level")
    spec = default_pod_spec(context.spec, context.gates, template=not context.is_pod)
    resources = spec.get("resources") or {}
    requests, limits = rounded_quantities(resources.get("requests")), rounded_quantities(resources.get("limits"))
    validate_requirements(context, requests, limits, path, _validate_name)
    validate_resource_claim_names(context, context.spec["resources"].get("claims") or (), f"{path}.claims")
    if PIDS in limits and is_limit_only(PIDS, context.gates):
        _validate_pids(context, limits[PIDS], f"{path}.limits[{PIDS}]")
    _validate_consistency(context, spec, requests, limits, path)


def _validate_pids(context: ValidationContext, limit: Quantity, path: str) -> None:
    if not context.gates.enabled("PerPodPIDLimit"):
        context.errors.forbidden(path, "requires the PerPodPIDLimit feature gate")
    elif not 128 <= limit.value() <= 16384:
        context.errors.invalid(path, limit.canonical(), "pids limit must be between 128 and 16384")


def _validate_name(context: ValidationContext, name: str, path: str) -> None:
    if name == PIDS and is_limit_only(name, context.gates):
        return
    if validate_resource_name(context, name, path) and not is_pod_level(name, context.gates):
        supported = _SUPPORTED if is_pod_level("hugepages-2Mi", context.gates) else ("cpu", "memory")
        context.errors.unsupported(path, format_resource_name(context, name), supported)


def _validate_consistency(
    context: ValidationContext, spec: Object, requests: Quantities, limits: Quantities, path: str
) -> None:
    for name, quantity in aggregate_containers(spec, "requests").items():
        if name in requests and quantity > requests[name] and not is_limit_only(name, context.gates):
            detail = f"must be greater than or equal to aggregate container requests of {quantity.canonical()}"
            context.errors.invalid(f"{path}.requests[{name}]", requests[name].canonical(), detail)
    for name, quantity in aggregate_containers(spec, "limits").items():
        if is_hugepages(name) and name in limits and quantity > limits[name]:
            detail = f"must be greater than or equal to aggregate container limits of {quantity.canonical()}"
            context.errors.invalid(f"{path}.limits[{name}]", limits[name].canonical(), detail)
    for index, name, value, detail in _above_limits(spec.get("containers"), limits):
        context.errors.invalid(f"{path}.containers[{index}][{name}].limits", value, detail)
    for index, name, value, detail in _above_limits(spec.get("initContainers"), limits):
        if context.gates.enabled("PodLevelResourcesFixInitContainerLimits") or is_limit_only(name, context.gates):
            item_path = f"{path.removesuffix('.resources')}.initContainers[{index}]"
            context.errors.invalid(f"{item_path}.resources.limits[{name}]", value, detail)


def _above_limits(containers: Any, limits: Quantities) -> Iterator[tuple[int, str, str, str]]:
    """Yield the index of the container, the resource, the value and the message for each limit above the pod's."""
    for index, container in enumerate(containers or ()):
        for name, quantity in rounded_quantities((container.get("resources") or {}).get("limits")).items():
            if name in limits and quantity > limits[name]:
                detail = f"must be less than or equal to pod limits of {limits[name].canonical()}"
                yield index, name, quantity.canonical(), detail
