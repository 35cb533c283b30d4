# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate label selectors.

Upstream: k8s.io/apimachinery `pkg/apis/meta/v1/validation/validation.go` ValidateLabelSelector.
"""

from __future__ import annotations

from typing import Any, Optional

from ..api.objects import Object
from ..api.selectors import SelectorError, label_selector, selects
from .context import ValidationContext
from .field import FormatCheck, FormattedValue, indexed, json_value, struct_value
from .metadata import validate_labels

UNKNOWN_OPERATOR = "not a valid selector operator"


def validate_label_selector(context: ValidationContext, selector: Optional[Object], path: str) -> None:
    if not selector:
        return
    validate_labels(context, selector.get("matchLabels"), f"{path}.matchLabels")
    for requirement, item_path in indexed(selector.get("matchExpressions"), f"{path}.matchExpressions"):
        validate_requirement(context, requirement, item_path)
        validate_requirement_values(context, requirement, item_path, context.label_value_errors)


def validate_requirement(context: ValidationContext, requirement: Object, path: str, numeric: bool = False) -> None:
    """Validate the operator, the number of values and the key; `numeric` allows the Gt and Lt of node selectors."""
    errors = context.errors
    operator, values = requirement.get("operator") or "", requirement.get("values") or ()
    if operator in ("In", "NotIn"):
        if not values:
            errors.required(f"{path}.values", "must be specified when `operator` is 'In' or 'NotIn'")
    elif operator in ("Exists", "DoesNotExist"):
        if values:
            errors.forbidden(f"{path}.values", "may not be specified when `operator` is 'Exists' or 'DoesNotExist'")
    elif numeric and operator in ("Gt", "Lt"):
        if len(values) != 1:
            errors.required(f"{path}.values", "must be specified single value when `operator` is 'Lt' or 'Gt'")
    else:
        errors.invalid(f"{path}.operator", json_value(operator), UNKNOWN_OPERATOR)
    errors.check_format(f"{path}.key", requirement.get("key") or "", context.label_key_errors)


def validate_requirement_values(context: ValidationContext, requirement: Object, path: str, check: FormatCheck) -> None:
    for index, value in enumerate(requirement.get("values") or ()):
        context.errors.check_format(f"{path}.values[{index}]", value or "", check)


def selector_matches(context: ValidationContext, selector: Optional[Object], labels: Any) -> Optional[bool]:
    """Return whether the selector matches the labels, or None if it is invalid (metav1.LabelSelectorAsSelector)."""
    if selector is None:
        return False
    match_labels = selector.get("matchLabels") or {}
    expressions = [item or {} for item in selector.get("matchExpressions") or ()]
    keys = [*match_labels, *(item.get("key") or "" for item in expressions)]
    values = [*match_labels.values(), *(value for item in expressions for value in item.get("values") or ())]
    if any(map(context.label_key_errors, keys)) or any(context.label_value_errors(value or "") for value in values):
        return None
    try:
        parsed = label_selector(selector)
    except SelectorError:
        return None
    return selects(parsed, {key: value or "" for key, value in (labels or {}).items()})


def format_selector(selector: Object) -> FormattedValue:
    """Format a selector for an error, without its empty fields."""
    struct: dict[str, Any] = {}
    if selector.get("matchLabels"):
        struct["matchLabels"] = dict(sorted(selector["matchLabels"].items()))
    for item in selector.get("matchExpressions") or ():
        key, operator, values = ((item or {}).get(name) or "" for name in ("key", "operator", "values"))
        requirement = {"key": key, "operator": operator, **({"values": values} if values else {})}
        struct.setdefault("matchExpressions", []).append(requirement)
    return struct_value(selector, struct)
