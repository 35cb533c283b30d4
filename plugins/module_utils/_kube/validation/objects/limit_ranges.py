# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""LimitRanges, as kube-apiserver refuses them.

Rules: kubernetes `pkg/apis/core/validation/validation.go` ValidateLimitRange (1.28 - 1.37).
"""

from __future__ import annotations

import math
from collections.abc import Mapping
from typing import Any

from ...api.quantity import Quantity, parse_quantity
from ...resources.limit_ranges import CONTAINER, POD, comparable_values, item_defaults
from ...resources.resource_lists import rounded_quantities
from ...resources.resource_names import is_overcommit_allowed
from ..context import ValidationContext
from ..field import FormattedValue, go_json, named
from ..pod.resources import Amounts, container_resource_name, resource_name

_CLAIM = "PersistentVolumeClaim"
_TYPES = (POD, CONTAINER, _CLAIM)
_LIMIT, _REQUEST, _RATIO = "default", "defaultRequest", "maxLimitRequestRatio"
_ONE = parse_quantity("1")
_ORDER = (
    ("min", "max", "min", "min", "min value {} is greater than max value {}"),
    ("min", _REQUEST, _REQUEST, _REQUEST, "min value {} is greater than default request value {}"),
    (_REQUEST, "max", _REQUEST, _REQUEST, "default request value {} is greater than max value {}"),
    (_REQUEST, _LIMIT, _REQUEST, _REQUEST, "default request value {} is greater than default limit value {}"),
    ("min", _LIMIT, _LIMIT, "min", "min value {} is greater than default value {}"),
    (_LIMIT, "max", _LIMIT, "max", "default value {} is greater than max value {}"),
)
"""Which list is at most which other, the field that is told and the one whose value is shown, and the sentence."""


def check_limit_range(review: ValidationContext, limit_range: Mapping[str, Any]) -> None:
    """Each type stands once, and its bounds, defaults and ratio leave room for each other."""
    seen = set()
    for index, item in enumerate((limit_range.get("spec") or {}).get("limits") or ()):
        entry, path = item or {}, f"spec.limits[{index}]"
        kind = entry.get("type") or ""
        _check_type(review, kind, f"{path}.type")
        if kind in seen:
            review.errors.duplicate(f"{path}.type", named(kind))
        seen.add(kind)
        lists = _lists(review, entry, path)
        _check_names(review, kind, lists, path)
        for resource in dict.fromkeys(name for amounts in lists.values() for name in amounts):
            here = {name: amounts[resource] for name, amounts in lists.items() if resource in amounts}
            _check_room(review, resource, here, path)


def _check_type(review: ValidationContext, kind: str, path: str) -> None:
    reasons = review.options.label_key(kind)
    review.errors.invalid_each(path, named(kind), reasons)
    if not reasons and "/" not in kind and kind not in _TYPES:
        review.errors.invalid(path, named(kind), "must be a standard limit type or fully qualified")


def _lists(review: ValidationContext, entry: Mapping[str, Any], path: str) -> dict[str, Amounts]:
    """The entry's resource lists after its defaulting, by their names; a pod as a whole gets no defaults."""
    limits, requests = item_defaults(entry)
    lists = {name: rounded_quantities(entry.get(name)) for name in ("max", "min")}
    lists.update({_LIMIT: limits, _REQUEST: requests, _RATIO: rounded_quantities(entry.get(_RATIO))})
    if entry.get("type") == POD:
        for name in (_LIMIT, _REQUEST):
            if lists.pop(name):
                review.errors.forbidden(f"{path}.{name}", "may not be specified when `type` is 'Pod'")
    return lists


def _check_names(review: ValidationContext, kind: str, lists: Mapping[str, Amounts], path: str) -> None:
    check = container_resource_name if kind in (POD, CONTAINER) else resource_name
    for name, amounts in lists.items():
        for resource in amounts:
            check(review, resource, f"{path}.{name}[{resource}]")
    if kind == _CLAIM and "storage" not in {**lists["min"], **lists["max"]}:
        needed = "either minimum or maximum storage value is required, but neither was provided"
        review.errors.required(f"{path}.limits", needed)


def _check_room(review: ValidationContext, resource: str, amounts: Amounts, path: str) -> None:
    """What the lists say of one resource."""
    for smaller, larger, told, value, sentence in _ORDER:
        if smaller in amounts and larger in amounts and amounts[smaller] > amounts[larger]:
            detail = sentence.format(amounts[smaller].canonical(), amounts[larger].canonical())
            review.errors.invalid(f"{path}.{told}[{resource}]", _shown(amounts[value]), detail)
    if _RATIO in amounts:
        _check_ratio(review, amounts, f"{path}.{_RATIO}[{resource}]")
    if {_LIMIT, _REQUEST} <= amounts.keys() and not is_overcommit_allowed(resource):
        limit, request = amounts[_LIMIT], amounts[_REQUEST]
        if limit != request:
            unequal = f"default value {limit.canonical()} must equal to defaultRequest value {request.canonical()}"
            review.errors.invalid(f"{path}.{_REQUEST}[{resource}]", _shown(request), f"{unequal} in {resource}")


def _check_ratio(review: ValidationContext, amounts: Amounts, path: str) -> None:
    ratio = amounts[_RATIO]
    if ratio.compare(_ONE) < 0:
        review.errors.invalid(path, _shown(ratio), f"ratio {ratio.canonical()} is less than 1")
    if "min" in amounts and "max" in amounts:
        low, high, _none = comparable_values(amounts["min"], amounts["max"], None)
        room = high / low if low else math.inf
        if ratio.milli_value() / 1000 > room:
            detail = f"ratio {ratio.canonical()} is greater than max/min = {room:.6f}"
            review.errors.invalid(path, _shown(ratio), detail)


def _shown(amount: Quantity) -> FormattedValue:
    text = amount.canonical()
    return FormattedValue(text, go_json(text))
