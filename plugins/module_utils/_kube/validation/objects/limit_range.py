# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a LimitRange (kubernetes `pkg/apis/core/validation/validation.go` ValidateLimitRange)."""

from __future__ import annotations

import math
from collections.abc import Mapping

from ...api.objects import Object
from ...api.quantity import parse_quantity
from ...resources.limit_ranges import CONTAINER, POD, comparable_values, item_defaults
from ...resources.resource_lists import rounded_quantities
from ...resources.resource_names import is_limit_only, is_overcommit_allowed
from ..context import ValidationContext
from ..field import FormattedValue, indexed, json_value
from ..pod.resources import Quantities, validate_container_resource_name, validate_resource_name

_CLAIM = "PersistentVolumeClaim"
_LIMIT, _REQUEST, _RATIO = "default", "defaultRequest", "maxLimitRequestRatio"
_ONE = parse_quantity("1")
# Columns: smaller field, larger field, field in the error's path, field whose value it prints, message.
_ORDER = (
    ("min", "max", "min", "min", "min value {} is greater than max value {}"),
    ("min", _REQUEST, _REQUEST, _REQUEST, "min value {} is greater than default request value {}"),
    (_REQUEST, "max", _REQUEST, _REQUEST, "default request value {} is greater than max value {}"),
    (_REQUEST, _LIMIT, _REQUEST, _REQUEST, "default request value {} is greater than default limit value {}"),
    ("min", _LIMIT, _LIMIT, "min", "min value {} is greater than default value {}"),
    (_LIMIT, "max", _LIMIT, "max", "default value {} is greater than max value {}"),
)


def validate_limit_range(context: ValidationContext, limit_range: Object) -> None:
    seen: set[FormattedValue] = set()
    for item, path in indexed((limit_range.get("spec") or {}).get("limits"), "spec.limits"):
        limit_type = item.get("type") or ""
        messages = context.label_key_errors(limit_type)
        if not messages and "/" not in limit_type and limit_type not in (POD, CONTAINER, _CLAIM):
            messages = ("must be a standard limit type or fully qualified",)
        context.errors.invalid_each(f"{path}.type", json_value(limit_type), messages)
        context.errors.distinct(f"{path}.type", json_value(limit_type), seen)
        lists = _resource_lists(context, item, path)
        _validate_names(context, limit_type, lists, path)
        for resource in dict.fromkeys(name for quantities in lists.values() for name in quantities):
            bounds = {field: quantities[resource] for field, quantities in lists.items() if resource in quantities}
            _validate_bounds(context, resource, bounds, path)


def _resource_lists(context: ValidationContext, item: Object, path: str) -> dict[str, Quantities]:
    """Return the resource lists of an item after defaulting, and reject defaults for the type Pod."""
    limits, requests = item_defaults(item)
    lists = {name: rounded_quantities(item.get(name)) for name in ("max", "min")}
    lists.update({_LIMIT: limits, _REQUEST: requests, _RATIO: rounded_quantities(item.get(_RATIO))})
    if item.get("type") == POD:
        for name in (_LIMIT, _REQUEST):
            if lists.pop(name):
                context.errors.forbidden(f"{path}.{name}", "may not be specified when `type` is 'Pod'")
    return lists


def _validate_names(context: ValidationContext, limit_type: str, lists: Mapping[str, Quantities], path: str) -> None:
    validate_name = validate_container_resource_name if limit_type in (POD, CONTAINER) else validate_resource_name
    for name, quantities in lists.items():
        for resource in quantities:
            if is_limit_only(resource, context.gates):
                detail = f"{resource} may only be specified in pod and container limits, not in a LimitRange"
                context.errors.forbidden(f"{path}.{name}[{resource}]", detail)
            else:
                validate_name(context, resource, f"{path}.{name}[{resource}]")
    if limit_type == _CLAIM and "storage" not in {**lists["min"], **lists["max"]}:
        detail = "either minimum or maximum storage value is required, but neither was provided"
        context.errors.required(f"{path}.limits", detail)


def _validate_bounds(context: ValidationContext, resource: str, bounds: Quantities, path: str) -> None:
    for smaller, larger, field, value_field, message in _ORDER:
        if smaller in bounds and larger in bounds and bounds[smaller] > bounds[larger]:
            detail = message.format(bounds[smaller].canonical(), bounds[larger].canonical())
            context.errors.invalid(f"{path}.{field}[{resource}]", bounds[value_field].canonical(), detail)
    if _RATIO in bounds:
        _validate_ratio(context, bounds, f"{path}.{_RATIO}[{resource}]")
    if {_LIMIT, _REQUEST} <= bounds.keys() and not is_overcommit_allowed(resource):
        limit, request = bounds[_LIMIT], bounds[_REQUEST]
        if limit != request:
            detail = f"default value {limit.canonical()} must equal to defaultRequest value {request.canonical()}"
            context.errors.invalid(f"{path}.{_REQUEST}[{resource}]", request.canonical(), f"{detail} in {resource}")


def _validate_ratio(context: ValidationContext, bounds: Quantities, path: str) -> None:
    ratio = bounds[_RATIO]
    if ratio.compare(_ONE) < 0:
        context.errors.invalid(path, ratio.canonical(), f"ratio {ratio.canonical()} is less than 1")
    if "min" in bounds and "max" in bounds:
        low, high, _none = comparable_values(bounds["min"], bounds["max"], None)
        max_ratio = high / low if low else math.inf
        if ratio.milli_value() / 1000 > max_ratio:
            detail = f"ratio {ratio.canonical()} is greater than max/min = {max_ratio:.6f}"
            context.errors.invalid(path, ratio.canonical(), detail)
