# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate node affinity (kubernetes `pkg/apis/core/validation/validation.go` validateNodeAffinity)."""

from __future__ import annotations

from ...api.names import dns1123_subdomain_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed, json_value
from ..label_selectors import UNKNOWN_OPERATOR, validate_requirement, validate_requirement_values

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"


def validate_node_affinity(context: ValidationContext, affinity: Object, path: str) -> None:
    if affinity.get(REQUIRED) is not None:
        check_values = context.gates.has("values of required node affinity are checked")
        validate_node_selector(context, affinity[REQUIRED], f"{path}.{REQUIRED}", check_values)
    for term, item_path in indexed(affinity.get(PREFERRED), f"{path}.{PREFERRED}"):
        validate_weight(context, term, item_path)
        _validate_term(context, term.get("preference") or {}, f"{item_path}.preference", check_values=False)


def validate_node_selector(context: ValidationContext, selector: Object, path: str, check_values: bool) -> None:
    terms, path = selector.get("nodeSelectorTerms"), f"{path}.nodeSelectorTerms"
    if not terms:
        context.errors.required(path, "must have at least one node selector term")
    for term, item_path in indexed(terms, path):
        _validate_term(context, term, item_path, check_values)


def validate_weight(context: ValidationContext, term: Object, path: str) -> None:
    weight = term.get("weight") or 0
    if not 0 < weight <= 100:
        context.errors.invalid(f"{path}.weight", weight, "must be in the range 1-100")


def _validate_term(context: ValidationContext, term: Object, path: str, check_values: bool) -> None:
    """Accept an empty term, although it matches no node (API reference, NodeSelectorTerm)."""
    for requirement, item_path in indexed(term.get("matchExpressions"), f"{path}.matchExpressions"):
        validate_requirement(context, requirement, item_path, numeric=True)
        if check_values:
            validate_requirement_values(context, requirement, item_path, context.label_value_errors)
    for requirement, item_path in indexed(term.get("matchFields"), f"{path}.matchFields"):
        _validate_field_requirement(context, requirement, item_path)


def _validate_field_requirement(context: ValidationContext, requirement: Object, path: str) -> None:
    operator = requirement.get("operator") or ""
    values = requirement.get("values") or ()
    if operator not in ("In", "NotIn"):
        context.errors.invalid(f"{path}.operator", json_value(operator), UNKNOWN_OPERATOR)
    elif len(values) != 1:
        detail = "must be only one value when `operator` is 'In' or 'NotIn' for node field selector"
        context.errors.required(f"{path}.values", detail)
    key = requirement.get("key") or ""
    if key != "metadata.name":
        context.errors.invalid(f"{path}.key", key, "not a valid field selector key")
    else:
        validate_requirement_values(context, requirement, path, dns1123_subdomain_errors)
