# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate how webhooks and admission policies select requests.

Upstream: kubernetes 1.37 `pkg/apis/admissionregistration/validation/validation.go`.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Optional

from ...api.names import path_segment_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed, indexed_strings, strings
from ..label_selectors import validate_label_selector
from ..metadata import object_name

FAILURE_POLICIES = ("Fail", "Ignore")
MATCH_POLICIES = ("Equivalent", "Exact")
REINVOCATION_POLICIES = ("IfNeeded", "Never")
NOT_COMPILED = "the gate does not compile CEL expressions"


def validate_expression(context: ValidationContext, expression: Optional[str], path: str, detail: str = "") -> None:
    """Require a CEL expression, and record that it was not compiled."""
    if (expression or "").strip():
        context.errors.skip(path, NOT_COMPILED)
    else:
        context.errors.required(path, detail)


def validate_reserved_suffix(context: ValidationContext, manifest: Object) -> None:
    name = object_name(manifest)
    if name.endswith(".static.k8s.io") and context.gates.enabled("ManifestBasedAdmissionControlConfig"):
        reason = "are reserved for static manifest-based configurations and cannot be managed via the API"
        context.errors.invalid("metadata.name", name, f'names ending with ".static.k8s.io" {reason}')


def validate_wildcard_list(
    context: ValidationContext, values: Sequence[str], path: str, noun: str, detail: str = ""
) -> None:
    """Require either `*` or other values; `detail` explains an empty list."""
    if not values:
        context.errors.required(path, detail)
    elif "*" in values and len(values) > 1:
        context.errors.invalid(path, values, f"if '*' is present, must not specify other {noun}")


def validate_rule(context: ValidationContext, rule: Object, path: str) -> None:
    validate_wildcard_list(context, strings(rule.get("operations")), f"{path}.operations", "operations")
    for operation, item_path in indexed_strings(rule.get("operations"), f"{path}.operations"):
        context.errors.enum(item_path, operation, ("*", "CONNECT", "CREATE", "DELETE", "UPDATE"))
    validate_wildcard_list(context, strings(rule.get("apiGroups")), f"{path}.apiGroups", "API groups")
    validate_wildcard_list(context, strings(rule.get("apiVersions")), f"{path}.apiVersions", "API versions")
    for version, item_path in indexed_strings(rule.get("apiVersions"), f"{path}.apiVersions"):
        if not version:
            context.errors.required(item_path)
    context.errors.required_fields(path, rule, "resources")
    _validate_resources(context, strings(rule.get("resources")), f"{path}.resources")
    context.errors.enum(f"{path}.scope", rule.get("scope"), ("*", "Cluster", "Namespaced"))


def _validate_resources(context: ValidationContext, resources: Sequence[str], path: str) -> None:
    errors, seen = context.errors, set[str]()
    for entry, item_path in indexed_strings(resources, path):
        if not entry:
            errors.required(item_path)
        resource, slash, subresource = entry.partition("/")
        for wildcard in (f"{resource}/*", f"*/{subresource}"):
            if slash and wildcard in seen:
                errors.invalid(item_path, entry, f"if '{wildcard}' is present, must not specify {entry}")
        seen.add(entry)
    if "*/*" in seen and len(resources) > 1:
        errors.invalid(path, resources, "if '*/*' is present, must not specify other resources")
    plain = [entry for entry in resources if entry and "/" not in entry]
    if "*" in plain and plain[-1] != "*":  # upstream looks only at the last one
        errors.invalid(path, resources, "if '*' is present, must not specify other resources without subresources")


def validate_match_conditions(context: ValidationContext, conditions: Optional[Sequence[Any]], path: str) -> None:
    context.errors.max_items(path, conditions or (), 64)
    names: set[str] = set()
    for condition, item_path in indexed(conditions, path):
        validate_expression(context, condition.get("expression"), f"{item_path}.expression")
        context.errors.required_format(f"{item_path}.name", condition.get("name"), context.label_key_errors)
        if condition.get("name"):
            context.errors.distinct(f"{item_path}.name", condition["name"], names)


def validate_match_resources(context: ValidationContext, match: Object, path: str) -> None:
    context.errors.enum(f"{path}.matchPolicy", match.get("matchPolicy"), MATCH_POLICIES)
    for field in ("namespaceSelector", "objectSelector"):
        validate_label_selector(context, match.get(field), f"{path}.{field}")
    for field in ("resourceRules", "excludeResourceRules"):
        for rule, rule_path in indexed(match.get(field), f"{path}.{field}"):
            names: set[str] = set()
            for name, item_path in indexed_strings(rule.get("resourceNames"), f"{rule_path}.resourceNames"):
                context.errors.check_format(item_path, name, path_segment_errors)
                context.errors.distinct(item_path, name, names)
            validate_rule(context, rule, rule_path)
