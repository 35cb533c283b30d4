# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests, limits and overhead of containers, as kube-apiserver refuses them.

Rules: kubernetes `pkg/apis/core/validation/validation.go` validateResourceRequirements and
`pkg/apis/core/helper/helpers.go` (1.28 - 1.37).
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Callable

from ...api.quantity import Quantity, QuantityError, parse_quantity
from ...resources.resource_lists import rounded_quantities
from ...resources.resource_names import HUGEPAGES, is_hugepages, is_native, is_overcommit_allowed
from ..context import ValidationContext
from ..field import FormattedValue, go_json, named

Amounts = dict[str, Quantity]
NameCheck = Callable[[ValidationContext, str, str], None]

_PLAIN = frozenset(["cpu", "memory", "ephemeral-storage"])
_COUNTED = frozenset(
    [
        "configmaps",
        "persistentvolumeclaims",
        "pods",
        "replicationcontrollers",
        "resourcequotas",
        "secrets",
        "services",
        "services.loadbalancers",
        "services.nodeports",
    ]
)
_STANDARD = (
    _PLAIN
    | _COUNTED
    | frozenset(f"{part}.{name}" for part in ("requests", "limits") for name in _PLAIN)
    | frozenset(["storage", "requests.storage"])
)
_HUGEPAGES_OF_QUOTAS = (HUGEPAGES, f"requests.{HUGEPAGES}")


def check_container_resources(
    review: ValidationContext, resources: Mapping[str, Any], path: str, ephemeral: bool
) -> None:
    """Of a container; in pods (not in templates) limits without requests have become requests before."""
    limits = rounded_quantities(resources.get("limits"))
    requests = rounded_quantities(resources.get("requests"))
    if review.is_pod and not ephemeral:
        for name, amount in limits.items():
            requests.setdefault(name, amount)
    check_requirements(review, requests, limits, path, container_resource_name)
    if resources.get("claims"):
        check_claims(review, resources["claims"], f"{path}.claims")


def check_overhead(review: ValidationContext, overhead: Any, path: str) -> None:
    check_requirements(review, {}, rounded_quantities(overhead), path, container_resource_name)


def check_requirements(
    review: ValidationContext, requests: Amounts, limits: Amounts, path: str, check_name: NameCheck
) -> None:
    """The rules that containers, pods and overhead share."""
    for name, amount in limits.items():
        _amount(review, name, amount, f"{path}.limits", check_name)
    for name, amount in requests.items():
        _amount(review, name, amount, f"{path}.requests", check_name, limits, path)
    named_here = requests.keys() | limits.keys()
    if not named_here & {"cpu", "memory"} and any(map(is_hugepages, named_here)):
        review.errors.forbidden(path, "HugePages require cpu or memory")


def _amount(
    review: ValidationContext,
    name: str,
    amount: Quantity,
    path: str,
    check_name: NameCheck,
    limits: Any = None,
    owner: str = "",
) -> None:
    if name not in _PLAIN or amount.sign() < 0 or check_name is not container_resource_name:
        place = f"{path}[{name}]"
        check_name(review, name, place)
        check_quantity(review, name, amount, place)
    if limits is not None:
        _against_limit(review, name, amount, limits.get(name), owner)
    if is_hugepages(name) and not _divisible(name, amount):
        text = amount.canonical()
        review.errors.invalid(f"{path}[{name}]", text, f"{text} is not positive integer multiple of {name}")


def _against_limit(review: ValidationContext, name: str, amount: Quantity, limit: Any, path: str) -> None:
    free = is_overcommit_allowed(name)
    if limit is None:
        if not free:
            review.errors.required(f"{path}.limits", "Limit must be set for non overcommitable resources")
    elif not free and amount.compare(limit):
        review.errors.invalid(
            f"{path}.requests", amount.canonical(), f"must be equal to {name} limit of {limit.canonical()}"
        )
    elif amount.compare(limit) > 0:
        review.errors.invalid(
            f"{path}.requests", amount.canonical(), f"must be less than or equal to {name} limit of {limit.canonical()}"
        )


def check_quantity(review: ValidationContext, name: str, amount: Quantity, path: str) -> None:
    """No amount is negative; extended resources and counts of objects are whole."""
    text = amount.canonical()
    if amount.sign() < 0:
        review.errors.invalid(path, text, "must be greater than or equal to 0")
    if (name in _COUNTED or review.options.is_extended(name)) and amount.milli_value() % 1000:
        review.errors.invalid(path, FormattedValue(text, go_json(text)), "must be an integer")


def _divisible(name: str, amount: Quantity) -> bool:
    try:
        size = parse_quantity(name[len(HUGEPAGES) :])
    except QuantityError:
        return False
    if size.sign() <= 0 or size.milli_value() % 1000:
        return False
    return amount.value() % size.value() == 0


def is_quota_resource(name: str) -> bool:
    """Whether quotas know the resource by this name without a prefix."""
    return (name in _STANDARD and name != "storage") or name.startswith(_HUGEPAGES_OF_QUOTAS)


def resource_name(review: ValidationContext, name: str, path: str) -> bool:
    """Whether the name is right as far as it goes for every object; else the errors have been added."""
    reasons = review.options.label_key(name)
    shown = name_shown(review, name)
    review.errors.invalid_each(path, shown, reasons)
    if reasons:
        return False
    if "/" not in name and name not in _STANDARD and not name.startswith(_HUGEPAGES_OF_QUOTAS):
        review.errors.invalid(path, shown, "must be a standard resource type or fully qualified")
        return False
    return True


def container_resource_name(review: ValidationContext, name: str, path: str) -> None:
    resource_name(review, name, path)
    if "/" not in name:
        if name not in _PLAIN and not is_hugepages(name):
            review.errors.invalid(path, name_shown(review, name), "must be a standard resource for containers")
    elif not is_native(name) and not review.options.is_extended(name):
        review.errors.invalid(path, name_shown(review, name), "doesn't follow extended resource name standard")


def name_shown(review: ValidationContext, name: str) -> FormattedValue:
    """A resource's name was printed without quotes up to 1.33."""
    return named(name) if review.options.json_values else FormattedValue(name, name)


def check_claims(review: ValidationContext, claims: Sequence[Any], path: str) -> None:
    """Devices that a container uses are claimed by its pod."""
    if not review.options.resource_claims:
        return
    errors = review.errors
    seen: set[str] = set()
    for index, item in enumerate(claims):
        claim = item or {}
        name, request = claim.get("name") or "", claim.get("request") or ""
        place = f"{path}[{index}]"
        if not name:
            errors.required(place)
            continue
        if name in seen:
            errors.duplicate(place, name)
        else:
            _claim_request(review, name, request, seen, place)
        if name not in review.claims:
            listed = sorted(set(review.claims))
            rest = f": {', '.join(listed)}" if listed else " which is empty"
            errors.not_found(place, name, f"must be one of the names in pod.spec.resourceClaims{rest}")


def _claim_request(review: ValidationContext, name: str, request: str, seen: set[str], path: str) -> None:
    key = name
    if request:
        review.errors.invalid_each(f"{path}.request", request, review.options.dns_label(request))
        key = f"{name}/{request}"
    if key in seen:
        review.errors.duplicate(path, key)
    elif not request:
        for other in seen:
            if other.startswith(f"{name}/"):
                review.errors.duplicate(path, name)
    seen.add(key)
