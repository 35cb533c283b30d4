# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a ResourceClaim or ResourceClaimTemplate.

Upstream: kubernetes 1.37 `pkg/apis/resource/validation/validation.go`; k8s.io/apimachinery `pkg/api/validate`.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from copy import copy
from functools import partial
from typing import Any, Callable, Optional, Union

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ...api.quantity import parse_quantity
from ..context import FieldValidator, ValidationContext
from ..field import ErrorList, indexed, json_value, strings, struct_value
from ..formats import c_identifier_errors
from ..pod.volume_claims import validate_template_meta
from ..pod.volume_sources import validate_driver_name
from .admission_rules import NOT_COMPILED
from .device_class import MAX_ITEMS, taint_effects, validate_device_config, validate_device_selectors

_ALIGNED = "device errors match declarative validation"
_ONE_SLASH = "must not contain more than one slash"
_ONE_FORM = "exactly one of `exactly` or `firstAvailable` is required"


def validate_resource_claim(context: ValidationContext, claim: Object) -> None:
    _validate_devices(context, (claim.get("spec") or {}).get("devices") or {}, "spec.devices")


def validate_resource_claim_template(context: ValidationContext, template: Object) -> None:
    spec = template.get("spec") or {}
    validate_template_meta(context, spec.get("metadata") or {}, "spec.metadata")
    _validate_devices(context, (spec.get("spec") or {}).get("devices") or {}, "spec.spec.devices")


def _validate_devices(context: ValidationContext, devices: Object, path: str) -> None:
    requests = [request or {} for request in devices.get("requests") or ()]
    if not context.gates.enabled("DRAPrioritizedList"):
        requests = [{**request, "firstAvailable": None} for request in requests]
    for index, request in enumerate(requests):
        if (request.get("exactly") or {}).get("adminAccess") and context.gates.enabled("DRAAdminAccess"):
            reason = "the API server rejects it unless the namespace has the label resource.kubernetes.io/admin-access"
            context.errors.skip(f"spec.devices.requests[{index}].adminAccess", reason)
    _validate_set(context, requests, f"{path}.requests", _validate_request, _request_struct)
    names = {_name(request): list(map(_name, request.get("firstAvailable") or ())) for request in requests}
    validate_reference = partial(_validate_reference, names=names)
    for field, validate in (("constraints", _validate_constraint), ("config", validate_device_config)):
        for item, item_path in context.declarative.bounded(devices.get(field), f"{path}.{field}", MAX_ITEMS):
            _validate_set(context, strings(item.get("requests")), f"{item_path}.requests", validate_reference)
            validate(context, item, item_path)


def _name(item: Union[Object, str, None]) -> str:
    return item if isinstance(item, str) else (item or {}).get("name") or ""


def _validate_set(
    context: ValidationContext,
    entries: Sequence[Any],
    path: str,
    validate: FieldValidator,
    as_struct: Optional[Callable[[Object], Object]] = None,
    limit: int = MAX_ITEMS,
) -> None:
    """Validate a list of names or named structs, which must differ. `as_struct` formats a duplicate."""
    if not context.declarative.bounded(entries, path, limit):
        return
    duplicates, seen = context.declarative if context.is_declarative else ErrorList(), set[str]()
    for index, entry in enumerate(entries):
        suffix = "" if isinstance(entry, str) or context.gates.has(_ALIGNED) else ".name"
        if _name(entry) in seen:
            shown = (
                struct_value(entry, as_struct(entry or {})) if context.is_declarative and as_struct else _name(entry)
            )
            duplicates.duplicate(f"{path}[{index}]{suffix}", shown)
        seen.add(_name(entry))
    for index, entry in enumerate(entries):
        validate(context, {} if entry is None else entry, f"{path}[{index}]")
    if not context.is_declarative:
        context.errors.extend(duplicates)


def _validate_request(context: ValidationContext, request: Object, path: str) -> None:
    errors, exact, alternatives = context.errors, request.get("exactly"), request.get("firstAvailable") or ()
    errors.check_format(f"{path}.name", _name(request), dns1123_label_errors)
    has_both = exact is not None and alternatives
    if has_both and context.gates.has(_ALIGNED):  # only declarative validation looks inside
        context = copy(context)
        context.errors = ErrorList()
    if not context.is_declarative:
        _validate_set(
            context, alternatives, f"{path}.firstAvailable", _validate_alternative, _alternative_struct, limit=8
        )
    if exact is not None:
        context.errors.required_format(
            f"{path}.exactly.deviceClassName", exact.get("deviceClassName"), dns1123_subdomain_errors
        )
        _validate_selection(context, exact, f"{path}.exactly")
    if context.is_declarative:
        _validate_set(
            context, alternatives, f"{path}.firstAvailable", _validate_alternative, _alternative_struct, limit=8
        )
    if has_both:
        errors.invalid(path, None, f"{_ONE_FORM}, but multiple fields are set")
    elif exact is None and not alternatives:
        errors.required(path, _ONE_FORM)


def _validate_alternative(context: ValidationContext, request: Object, path: str) -> None:
    context.errors.check_format(f"{path}.name", _name(request), dns1123_label_errors)
    check = partial(dns1123_subdomain_errors, unit="bytes" if context.is_declarative else "characters")
    context.declarative.required_format(f"{path}.deviceClassName", request.get("deviceClassName"), check)
    _validate_selection(context, request, path)


def _validate_selection(context: ValidationContext, request: Object, path: str) -> None:
    errors, mode, count = context.errors, request.get("allocationMode") or "ExactCount", request.get("count")
    validate_device_selectors(context, request, path)
    if request.get("derivedAttributes") and context.gates.enabled("DRADerivedAttributes"):
        errors.skip(f"{path}.derivedAttributes", NOT_COMPILED)
    context.declarative.enum(f"{path}.allocationMode", mode, ("All", "ExactCount"))
    if mode == "All" and count:
        errors.invalid(f"{path}.count", count, "must not be specified when allocationMode is 'All'")
    elif mode == "ExactCount":
        errors.positive(f"{path}.count", count or 1)
    if context.gates.enabled("DRADeviceTaints") or not context.gates.has("claims drop all disabled fields"):
        for toleration, item_path in indexed(request.get("tolerations"), f"{path}.tolerations"):
            _validate_toleration(context, toleration, item_path)
    if context.gates.has("capacity requests are checked") and context.gates.enabled("DRAConsumableCapacity"):
        _validate_capacity(context, (request.get("capacity") or {}).get("requests") or {}, f"{path}.capacity.requests")


def _validate_capacity(context: ValidationContext, requests: Object, path: str) -> None:
    errors = context.errors
    for key in requests:
        domain, slash, name = key.rpartition("/")
        if "/" in domain:
            errors.invalid(path, key, _ONE_SLASH)
            continue
        if domain:
            validate_driver_name(context, domain, path)
        elif slash:
            errors.invalid(path, "", "the domain must not be empty")
        if slash and not name:
            errors.invalid(path, "", "the name must not be empty")
        else:
            errors.max_bytes(path, name, 32)
            errors.check_format(path, name, c_identifier_errors)
    context.deferred.max_items(path, requests, MAX_ITEMS)
    if len(requests) > MAX_ITEMS:
        return
    for key in requests:
        context.deferred.non_negative_quantity(f"{path}[{key}]", requests[key])


def _validate_toleration(context: ValidationContext, toleration: Object, path: str) -> None:
    operator, value = toleration.get("operator") or "Equal", toleration.get("value")
    context.declarative.optional_format(f"{path}.key", toleration.get("key"), context.label_key_errors)
    context.declarative.enum(f"{path}.operator", operator, ("Equal", "Exists"))
    if operator == "Exists" and value:
        context.errors.invalid(f"{path}.value", value, "must be empty for operator `Exists`")
    elif operator == "Equal":
        context.errors.check_format(f"{path}.value", value, context.label_value_errors)
    context.declarative.enum(f"{path}.effect", toleration.get("effect") or None, taint_effects(context))


def _validate_reference(
    context: ValidationContext, reference: str, path: str, names: Mapping[str, Sequence[str]]
) -> None:
    request, *rest = reference.split("/")
    if len(rest) < 2:
        for segment in (request, *rest):
            context.errors.check_format(path, segment, dns1123_label_errors)
    if len(rest) > 1 or request not in names or (rest and rest[0] not in names[request]):
        detail = "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'"
        context.errors.invalid(path, reference, detail)


def _validate_constraint(context: ValidationContext, constraint: Object, path: str) -> None:
    has_choice = context.gates.enabled("DRAConsumableCapacity")
    keeps_both = has_choice or not context.gates.has("claims drop all disabled fields")
    fields = ("matchAttribute", "distinctAttribute") if keeps_both else ("matchAttribute",)
    present = [field for field in fields if constraint.get(field) is not None]
    for field in present if context.is_declarative else present[:1]:
        _validate_attribute(context, constraint[field], f"{path}.{field}")
    if not present and has_choice:
        detail = 'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set'
        context.errors.required(path, detail)
    elif not present:
        context.errors.required(f"{path}.matchAttribute")


def _validate_attribute(context: ValidationContext, attribute: str, path: str) -> None:
    """Validate a name such as `example.com/model`. Up to 1.37, anything with two slashes is accepted."""
    errors, is_aligned = context.declarative, context.gates.has(_ALIGNED)
    domain, slash, name = attribute.rpartition("/")
    if "/" in domain:
        if context.gates.has("attributes have at most one slash"):
            errors.invalid(path, attribute, _ONE_SLASH)
        return
    if not attribute and not is_aligned:
        errors.required(path, "name required")
        return
    if slash:
        _validate_attribute_domain(context, domain, path)
    if slash and not name:
        _add_empty_part(context, path, "name" if context.is_declarative else "the name")
    else:
        errors.max_bytes(path, name, 32)
        errors.check_format(path, name, c_identifier_errors)
    if not slash:
        detail = "a fully qualified name must be a domain and a name separated by a slash"
        errors.invalid(
            path,
            attribute if context.is_declarative else json_value(attribute),
            detail if is_aligned else "must include a domain",
        )


def _validate_attribute_domain(context: ValidationContext, domain: str, path: str) -> None:
    if not domain:
        _add_empty_part(context, path, "prefix" if context.is_declarative else "the domain")
    elif context.is_declarative:
        context.declarative.max_bytes(path, domain, 63)
        for message in dns1123_subdomain_errors(domain, "bytes"):
            context.declarative.invalid(path, domain, f"prefix: {message}")
    else:
        validate_driver_name(context, domain, path)


def _add_empty_part(context: ValidationContext, path: str, part: str) -> None:
    if context.gates.has(_ALIGNED):
        context.declarative.invalid(path, "", f"{part} must not be empty")
    else:
        context.errors.required(path, f"{part} must not be empty")


def _request_struct(request: Object) -> Object:
    """Return a request as the API server prints it: with defaults, and without empty fields."""
    exact = None if request.get("exactly") is None else _selection_struct(request["exactly"])
    alternatives = [_alternative_struct(each or {}) for each in request.get("firstAvailable") or ()]
    return _without_null(name=_name(request), exactly=exact, firstAvailable=alternatives or None)


def _alternative_struct(request: Object) -> Object:
    return {"name": _name(request), **_selection_struct({**request, "adminAccess": None})}


def _selection_struct(request: Object) -> Object:
    mode, capacity = request.get("allocationMode") or "ExactCount", request.get("capacity")
    cels = [(selector or {}).get("cel") for selector in request.get("selectors") or ()]
    amounts = {
        name: parse_quantity(value).canonical()
        for name, value in sorted(((capacity or {}).get("requests") or {}).items())
    }
    return _without_null(
        deviceClassName=request.get("deviceClassName") or "",
        selectors=[{} if cel is None else {"cel": {"expression": cel.get("expression") or ""}} for cel in cels] or None,
        allocationMode=mode,
        count=request.get("count") or (1 if mode == "ExactCount" else None),
        adminAccess=request.get("adminAccess"),
        tolerations=[_toleration_struct(each or {}) for each in request.get("tolerations") or ()] or None,
        capacity=capacity and _without_null(requests=amounts or None),
    )


def _toleration_struct(toleration: Object) -> Object:
    defaults = {"key": None, "operator": "Equal", "value": None, "effect": None}
    fields = {name: toleration.get(name) or default for name, default in defaults.items()}
    return _without_null(**fields, tolerationSeconds=toleration.get("tolerationSeconds"))


def _without_null(**fields: Any) -> Object:
    return {name: value for name, value in fields.items() if value is not None}
