# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate requests, limits and overhead.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` validateResourceRequirements,
`pkg/apis/core/helper/helpers.go`.
"""

from __future__ import annotations

from typing import Any, Callable

from ...api.amount import MAX_INT64
from ...api.objects import Object
from ...api.quantity import Quantity, QuantityError, parse_quantity
from ...resources.resource_lists import is_fractional, rounded_quantities
from ...resources.resource_names import (
    HUGEPAGES,
    PIDS,
    SWAP,
    is_hugepages,
    is_limit_only,
    is_native,
    is_overcommit_allowed,
)
from ..context import ValidationContext
from ..field import FormattedValue, json_value
from .resource_claims import validate_resource_claim_names

Quantities = dict[str, Quantity]
NameValidator = Callable[[ValidationContext, str, str], None]

_CONTAINER_RESOURCES = frozenset(["cpu", "memory", "ephemeral-storage"])
_OBJECT_COUNTS = {
    "configmaps",
    "persistentvolumeclaims",
    "pods",
    "replicationcontrollers",
    "resourcequotas",
    "secrets",
    "services",
    "services.loadbalancers",
    "services.nodeports",
}
_COMPUTE_QUOTAS = {prefix + name for prefix in ("", "requests.", "limits.") for name in _CONTAINER_RESOURCES}
_QUOTA_RESOURCES = _OBJECT_COUNTS | _COMPUTE_QUOTAS | {"requests.storage"}


def validate_container_resources(context: ValidationContext, resources: Object, path: str, ephemeral: bool) -> None:
    """Validate `resources`; in a pod, but not in a template, a missing request defaults to the limit."""
    limits = rounded_quantities(resources.get("limits"))
    requests = rounded_quantities(resources.get("requests"))
    if context.is_pod and not ephemeral:
        for name, quantity in limits.items():
            if not is_limit_only(name, context.gates):
                requests.setdefault(name, quantity)
    validate_requirements(context, requests, limits, path, validate_container_resource_name)
    if resources.get("claims"):
        validate_resource_claim_names(context, resources["claims"], f"{path}.claims")


def validate_overhead(context: ValidationContext, overhead: Any, path: str) -> None:
    if context.gates.enabled("WorkloadControlledSwap"):
        for name in overhead or ():
            if is_limit_only(name, context.gates):
                context.errors.forbidden(f"{path}[{name}]", f"{name} may not be specified in overhead")
    validate_requirements(context, {}, rounded_quantities(overhead), path, validate_container_resource_name)


def validate_requirements(
    context: ValidationContext, requests: Quantities, limits: Quantities, path: str, validate_name: NameValidator
) -> None:
    """Validate the requests and limits of a container, a pod or its overhead."""
    for field, quantities in (("limits", limits), ("requests", requests)):
        for name, quantity in quantities.items():
            if name not in ("cpu", "memory") or quantity.sign() < 0:  # skip the common, valid case
                item_path, count = f"{path}.{field}[{name}]", len(context.errors)
                if name != SWAP or not context.gates.enabled("WorkloadControlledSwap"):
                    validate_name(context, name, item_path)
                is_known = count == len(context.errors)
                validate_resource_quantity(context, name, quantity, item_path)
                if field == "requests" and is_limit_only(name, context.gates):
                    if is_known:
                        context.errors.forbidden(item_path, f"{name} may only be specified in limits, not requests")
                    continue
            if field == "requests":
                _validate_request(context, name, quantity, limits.get(name), path)
            if is_hugepages(name) and not _is_page_multiple(context, name, quantity):
                detail = f"{quantity.canonical()} is not positive integer multiple of {name}"
                context.errors.invalid(f"{path}.{field}[{name}]", quantity.canonical(), detail)
    names = requests.keys() | limits.keys()
    if not names & {"cpu", "memory"} and any(map(is_hugepages, names)):
        context.errors.forbidden(path, "HugePages require cpu or memory")


def _validate_request(context: ValidationContext, name: str, request: Quantity, limit: Any, path: str) -> None:
    can_overcommit = is_overcommit_allowed(name)
    if limit is None:
        if not can_overcommit:
            context.errors.required(f"{path}.limits", "Limit must be set for non overcommitable resources")
    elif not can_overcommit and request.compare(limit):
        detail = f"must be equal to {name} limit of {limit.canonical()}"
        context.errors.invalid(f"{path}.requests", request.canonical(), detail)
    elif request.compare(limit) > 0:
        detail = f"must be less than or equal to {name} limit of {limit.canonical()}"
        context.errors.invalid(f"{path}.requests", request.canonical(), detail)


def validate_resource_quantity(context: ValidationContext, name: str, quantity: Quantity, path: str) -> None:
    text = quantity.canonical()
    if quantity.sign() < 0:
        context.errors.invalid(path, text, "must be greater than or equal to 0")
    is_count = name in _OBJECT_COUNTS or _is_pids(context, name) or context.options.is_extended_resource(name)
    if is_count and is_fractional(quantity, context.gates):
        context.errors.invalid(path, text, "must be an integer")


def _is_pids(context: ValidationContext, name: str) -> bool:
    return name == PIDS and is_limit_only(name, context.gates)


def _is_page_multiple(context: ValidationContext, name: str, quantity: Quantity) -> bool:
    try:
        size = parse_quantity(name[len(HUGEPAGES) :])
    except QuantityError:
        return False
    if size.sign() <= 0 or size.milli_value() % 1000:
        return False
    if context.gates.has("integers are checked exactly") and quantity > parse_quantity(MAX_INT64):
        return False
    return quantity.value() % size.value() == 0


def is_quota_resource(name: str) -> bool:
    """Return whether a ResourceQuota accepts this name without a domain prefix."""
    return name in _QUOTA_RESOURCES or name.startswith((HUGEPAGES, f"requests.{HUGEPAGES}"))


def validate_resource_name(context: ValidationContext, name: str, path: str) -> bool:
    """Validate the name of a resource in any kind of object, and return whether it is valid."""
    messages = context.label_key_errors(name)
    if (
        not messages
        and "/" not in name
        and not (name == "storage" or is_quota_resource(name) or _is_pids(context, name))
    ):
        messages = ("must be a standard resource type or fully qualified",)
    for message in messages:
        context.errors.invalid(path, format_resource_name(context, name), message)
    return not messages


def validate_container_resource_name(context: ValidationContext, name: str, path: str) -> None:
    validate_resource_name(context, name, path)
    if "/" not in name:
        if name not in _CONTAINER_RESOURCES and not is_hugepages(name):
            detail = "must be a standard resource for containers"
            context.errors.invalid(path, format_resource_name(context, name), detail)
    elif not is_native(name) and not context.options.is_extended_resource(name):
        detail = "doesn't follow extended resource name standard"
        context.errors.invalid(path, format_resource_name(context, name), detail)


def format_resource_name(context: ValidationContext, name: str) -> FormattedValue:
    """Format a resource name for an error; it has no quotes up to 1.33."""
    return json_value(name) if context.gates.has("values in errors are JSON") else FormattedValue(name, name)
