# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ResourceQuotas, as kube-apiserver refuses them.

Rules: kubernetes `pkg/apis/core/validation/validation.go` ValidateResourceQuotaSpec and
`pkg/apis/core/helper/helpers.go` IsResourceQuotaScopeValidForResource (1.28 - 1.37).
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ...resources.resource_lists import rounded_quantities
from ..context import ValidationContext
from ..field import FormattedValue, go_json, named
from ..pod.resources import check_quantity, is_quota_resource, name_shown, resource_name

_OF_PODS = frozenset(["pods", "cpu", "memory", "limits.cpu", "limits.memory", "requests.cpu", "requests.memory"])
_SCOPES: Mapping[str, Collection[str]] = {
    "Terminating": _OF_PODS,
    "NotTerminating": _OF_PODS,
    "BestEffort": frozenset(["pods"]),
    "NotBestEffort": _OF_PODS,
    "CrossNamespacePodAffinity": _OF_PODS,
    "PriorityClass": _OF_PODS,
    "VolumeAttributesClass": frozenset(["persistentvolumeclaims", "requests.storage"]),
}
"""The scopes, and the resources that can be counted within each."""
_WITH_VALUES = ("PriorityClass", "VolumeAttributesClass")
_CONFLICTS = ({"BestEffort", "NotBestEffort"}, {"Terminating", "NotTerminating"})
_ONLY_EXISTS = (
    "must be '{}' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, "
    "ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity"
)


def check_quota(review: ValidationContext, quota: Mapping[str, Any]) -> None:
    """What is counted, and that it can be counted within the scopes."""
    spec = quota.get("spec") or {}
    hard = rounded_quantities(spec.get("hard"))
    for name, amount in hard.items():
        path = f"spec.hard[{name}]"
        resource_name(review, name, path)
        if "/" not in name and not is_quota_resource(name):
            review.errors.invalid(path, name_shown(review, name), "must be a standard resource for quota")
        check_quantity(review, name, amount, path)
    counted = list(filter(is_quota_resource, hard))
    scopes = [scope or "" for scope in spec.get("scopes") or ()]
    shown = FormattedValue(scopes, go_json(None if spec.get("scopes") is None else scopes))
    for scope in scopes:
        if not _is_known(review, scope):
            review.errors.invalid("spec.scopes", shown, "unsupported scope")
        _check_counted(review, scope, counted, "spec.scopes", shown)
    _check_conflicts(review, scopes, "spec.scopes", shown)
    if spec.get("scopeSelector") is not None:
        requirements = [item or {} for item in spec["scopeSelector"].get("matchExpressions") or ()]
        _check_selector(review, requirements, counted, shown)


def _check_selector(
    review: ValidationContext,
    requirements: Collection[Mapping[str, Any]],
    counted: Collection[str],
    scopes: FormattedValue,
) -> None:
    """Upstream tells neither which requirement is meant nor, of conflicts, the selector's own scopes."""
    path = "spec.scopeSelector.matchExpressions"
    names = ("ScopeName", "Operator", "Values")
    texts = [{name: item.get(name[0].lower() + name[1:]) for name in names} for item in requirements]
    shown = FormattedValue(requirements, go_json({"MatchExpressions": texts or None}))
    for item in requirements:
        scope = item.get("scopeName") or ""
        if not _is_known(review, scope):
            review.errors.invalid(f"{path}.scopeName", named(scope), "unsupported scope")
        _check_counted(review, scope, counted, path, shown)
        _check_operator(review, item, path)
    _check_conflicts(review, [item.get("scopeName") or "" for item in requirements], path, scopes)


def _check_operator(review: ValidationContext, requirement: Mapping[str, Any], path: str) -> None:
    errors = review.errors
    scope, operator, values = (requirement.get(name) or "" for name in ("scopeName", "operator", "values"))
    if scope in _SCOPES and scope not in _WITH_VALUES and operator != "Exists":
        only = _ONLY_EXISTS.format("Exists" if review.options.scopes_say_exists else "Exist")
        errors.invalid(f"{path}.operator", named(operator), only)
    if operator in ("In", "NotIn"):
        if not values:
            needed = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"
            errors.required(f"{path}.values", needed)
    elif operator not in ("Exists", "DoesNotExist"):
        errors.invalid(f"{path}.operator", named(operator), "not a valid selector operator")
    elif values:
        none = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"
        errors.invalid(f"{path}.values", values, none)


def _is_known(review: ValidationContext, scope: str) -> bool:
    return scope in _SCOPES and (scope != "VolumeAttributesClass" or review.options.quotas_by_attributes)


def _check_counted(
    review: ValidationContext, scope: str, counted: Collection[str], path: str, shown: FormattedValue
) -> None:
    """One error for each resource that cannot be counted within the scope."""
    within = _SCOPES[scope] if _is_known(review, scope) else counted
    reasons = ["unsupported scope applied to resource" for name in counted if name not in within]
    review.errors.invalid_each(path, shown, reasons)


def _check_conflicts(review: ValidationContext, scopes: Collection[str], path: str, shown: FormattedValue) -> None:
    for pair in _CONFLICTS:
        if pair.issubset(scopes):
            review.errors.invalid(path, shown, "conflicting scopes")
