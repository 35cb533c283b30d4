# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a ResourceQuota (kubernetes `pkg/apis/core/validation/validation.go` ValidateResourceQuotaSpec)."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from ...api.objects import Object
from ...resources.resource_lists import rounded_quantities
from ..context import ValidationContext
from ..field import FormattedValue, json_value, strings, struct_value
from ..label_selectors import UNKNOWN_OPERATOR
from ..pod.resources import format_resource_name, is_quota_resource, validate_resource_name, validate_resource_quantity

_POD_RESOURCES = frozenset(["pods", "cpu", "memory", "limits.cpu", "limits.memory", "requests.cpu", "requests.memory"])
# The resources that each scope applies to (`pkg/apis/core/helper/helpers.go` IsResourceQuotaScopeValidForResource).
_SCOPES: Mapping[str, Collection[str]] = {
    "Terminating": _POD_RESOURCES,
    "NotTerminating": _POD_RESOURCES,
    "BestEffort": frozenset(["pods"]),
    "NotBestEffort": _POD_RESOURCES,
    "CrossNamespacePodAffinity": _POD_RESOURCES,
    "PriorityClass": _POD_RESOURCES,
    "VolumeAttributesClass": frozenset(["persistentvolumeclaims", "requests.storage"]),
}
_SCOPES_WITH_VALUES = ("PriorityClass", "VolumeAttributesClass")
_CONFLICTS = ({"BestEffort", "NotBestEffort"}, {"Terminating", "NotTerminating"})
_ONLY_EXISTS = (
    "must be '{}' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, "
    "ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity"
)


def validate_resource_quota(context: ValidationContext, quota: Object) -> None:
    spec = quota.get("spec") or {}
    hard = rounded_quantities(spec.get("hard"))
    for name, quantity in hard.items():
        path = f"spec.hard[{name}]"
        validate_resource_name(context, name, path)
        if "/" not in name and not is_quota_resource(name):
            context.errors.invalid(path, format_resource_name(context, name), "must be a standard resource for quota")
        validate_resource_quantity(context, name, quantity, path)
    resources = list(filter(is_quota_resource, hard))
    scopes = [scope or "" for scope in spec.get("scopes") or ()]
    bad_value = struct_value(scopes, None if spec.get("scopes") is None else scopes)
    for scope in scopes:
        if not _is_supported(context, scope):
            context.errors.invalid("spec.scopes", bad_value, "unsupported scope")
        _validate_scope(context, scope, resources, "spec.scopes", bad_value)
    _validate_conflicts(context, scopes, "spec.scopes", bad_value)
    if spec.get("scopeSelector") is not None:
        requirements = [item or {} for item in spec["scopeSelector"].get("matchExpressions") or ()]
        _validate_scope_selector(context, requirements, resources, bad_value)


def _validate_scope_selector(
    context: ValidationContext, requirements: Collection[Object], resources: Collection[str], scopes: FormattedValue
) -> None:
    """As upstream, report no index, and print `spec.scopes` for a conflict within the selector."""
    path = "spec.scopeSelector.matchExpressions"
    structs = [
        {
            "ScopeName": item.get("scopeName") or "",
            "Operator": item.get("operator") or "",
            "Values": item.get("values") and strings(item["values"]),
        }
        for item in requirements
    ]
    bad_value = struct_value(requirements, {"MatchExpressions": structs or None})
    for item in requirements:
        scope = item.get("scopeName") or ""
        if not _is_supported(context, scope):
            context.errors.invalid(f"{path}.scopeName", json_value(scope), "unsupported scope")
        _validate_scope(context, scope, resources, path, bad_value)
        _validate_operator(context, item, path)
    _validate_conflicts(context, [item.get("scopeName") or "" for item in requirements], path, scopes)


def _validate_operator(context: ValidationContext, requirement: Object, path: str) -> None:
    scope, operator, values = (requirement.get(name) or "" for name in ("scopeName", "operator", "values"))
    if scope in _SCOPES and scope not in _SCOPES_WITH_VALUES and operator != "Exists":
        detail = _ONLY_EXISTS.format("Exists" if context.gates.has("scope selector errors name Exists") else "Exist")
        context.errors.invalid(f"{path}.operator", json_value(operator), detail)
    if operator in ("In", "NotIn"):
        if not values:
            detail = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"
            context.errors.required(f"{path}.values", detail)
    elif operator not in ("Exists", "DoesNotExist"):
        context.errors.invalid(f"{path}.operator", json_value(operator), UNKNOWN_OPERATOR)
    elif values:
        detail = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"
        context.errors.invalid(f"{path}.values", values, detail)


def _is_supported(context: ValidationContext, scope: str) -> bool:
    if scope == "VolumeAttributesClass":
        return context.gates.has("quotas count by volume attributes class")
    return scope in _SCOPES


def _validate_scope(
    context: ValidationContext, scope: str, resources: Collection[str], path: str, bad_value: FormattedValue
) -> None:
    supported = _SCOPES[scope] if _is_supported(context, scope) else resources
    messages = ["unsupported scope applied to resource" for name in resources if name not in supported]
    context.errors.invalid_each(path, bad_value, messages)


def _validate_conflicts(
    context: ValidationContext, scopes: Collection[str], path: str, bad_value: FormattedValue
) -> None:
    for pair in _CONFLICTS:
        if pair.issubset(scopes):
            context.errors.invalid(path, bad_value, "conflicting scopes")
