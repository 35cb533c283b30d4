# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate admission policies and their bindings, without compiling their CEL expressions.

Upstream: kubernetes 1.37 `pkg/apis/admissionregistration/validation/validation.go`.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any, Optional

from ...api.names import byte_length, dns1035_label_errors, dns1123_subdomain_errors, path_segment_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import Messages, indexed, strings, struct_value
from ..label_selectors import validate_label_selector
from ..metadata import object_name
from .admission_rules import (
    FAILURE_POLICIES,
    REINVOCATION_POLICIES,
    validate_expression,
    validate_match_conditions,
    validate_match_resources,
    validate_reserved_suffix,
)

_CEL_IDENTIFIER = re.compile(
    r"(?!(true|false|null|in|as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return"
    r"|var|void|while)$)[_a-zA-Z][_a-zA-Z0-9]*"
)
_PATCH_FIELDS = {"ApplyConfiguration": "applyConfiguration", "JSONPatch": "jsonPatch"}
_NO_EXPRESSION = "expression is not specified"


def validate_validating_policy(context: ValidationContext, policy: Object) -> None:
    spec = policy.get("spec") or {}
    _validate_constraints(context, spec)
    _validate_conditions_and_variables(context, spec)
    if not spec.get("validations") and not spec.get("auditAnnotations"):
        for path in ("spec.validations", "spec.auditAnnotations"):
            context.errors.required(path, "validations or auditAnnotations must contain at least one item")
    for validation, path in indexed(spec.get("validations"), "spec.validations"):
        _validate_validation(context, validation, path)
    _validate_audit_annotations(context, spec.get("auditAnnotations"), object_name(policy))
    validate_reserved_suffix(context, policy)


def validate_mutating_policy(context: ValidationContext, policy: Object) -> None:
    spec = policy.get("spec") or {}
    _validate_constraints(context, spec)
    _validate_mutating_operations(context, spec, "matchConstraints")
    _validate_conditions_and_variables(context, spec)
    if not spec.get("mutations"):
        context.errors.required("spec.mutations", "mutations must contain at least one item")
    for mutation, path in indexed(spec.get("mutations"), "spec.mutations"):
        _validate_mutation(context, mutation, path)
    context.errors.required_enum("spec.reinvocationPolicy", spec.get("reinvocationPolicy"), REINVOCATION_POLICIES)
    validate_reserved_suffix(context, policy)


def validate_validating_binding(context: ValidationContext, binding: Object) -> None:
    spec, path = binding.get("spec") or {}, "spec.validationActions"
    context.declarative.required_fields("spec", spec, "policyName")
    _validate_binding(context, spec)
    actions = strings(spec.get("validationActions"))
    context.errors.enum_set(path, actions, ("Audit", "Deny", "Warn"))
    if "Deny" in actions and "Warn" in actions:
        reason = "repeating the same validation failure information in the API response and headers serves no purpose"
        context.errors.invalid(path, actions, f"must not contain both Deny and Warn ({reason})")
    if not actions:
        context.declarative.required(path, context.handwritten("at least one validation action is required"))
    validate_reserved_suffix(context, binding)


def validate_mutating_binding(context: ValidationContext, binding: Object) -> None:
    spec = binding.get("spec") or {}
    context.errors.required_fields("spec", spec, "policyName")
    _validate_binding(context, spec)
    _validate_mutating_operations(context, spec, "matchResources")
    validate_reserved_suffix(context, binding)


def _validate_constraints(context: ValidationContext, spec: Object) -> None:
    context.errors.enum("spec.failurePolicy", spec.get("failurePolicy"), FAILURE_POLICIES)
    if spec.get("paramKind") is not None:
        _validate_param_version(context, spec["paramKind"].get("apiVersion") or "", "spec.paramKind.apiVersion")
        context.errors.required_format("spec.paramKind.kind", spec["paramKind"].get("kind"), _kind_errors)
    if spec.get("matchConstraints") is None:
        context.errors.required("spec.matchConstraints")
    else:
        validate_match_resources(context, spec["matchConstraints"], "spec.matchConstraints")
        context.errors.required_fields("spec.matchConstraints", spec["matchConstraints"], "resourceRules")


def _validate_param_version(context: ValidationContext, api_version: str, path: str) -> None:
    group, _slash, version = api_version.rpartition("/")
    if not api_version:
        context.errors.required(path)
    elif "/" in group:
        context.errors.invalid(path, api_version, f"unexpected GroupVersion string: {api_version}")
    else:
        if group and (messages := dns1123_subdomain_errors(group)):
            context.errors.invalid(path, group, ",".join(messages))
        if not version:
            context.errors.invalid(path, api_version, "version must be specified")
        elif messages := dns1035_label_errors(version):
            context.errors.invalid(path, version, ",".join(messages))


def _kind_errors(kind: str) -> Messages:
    messages = dns1035_label_errors(kind.lower())
    return (f"may have mixed case, but should otherwise match: {','.join(messages)}",) if messages else ()


def _validate_mutating_operations(context: ValidationContext, spec: Object, field: str) -> None:
    for rule in (spec.get(field) or {}).get("resourceRules") or ():
        for operation in strings((rule or {}).get("operations")):
            context.errors.enum(
                f"spec.{field}.resourceRules.operations", operation, ("*", "CONNECT", "CREATE", "UPDATE")
            )


def _validate_conditions_and_variables(context: ValidationContext, spec: Object) -> None:
    validate_match_conditions(context, spec.get("matchConditions"), "spec.matchConditions")
    for variable, path in indexed(spec.get("variables"), "spec.variables"):
        name = variable.get("name") or ""
        if not name.strip():
            context.errors.required(f"{path}.name", "name is not specified")
        elif not _CEL_IDENTIFIER.fullmatch(name):
            start = "must be" if context.gates.has("details do not repeat the field") else "name is not"
            context.errors.invalid(f"{path}.name", name, f"{start} a valid CEL identifier")
        validate_expression(context, variable.get("expression"), f"{path}.expression", _NO_EXPRESSION)


def _validate_validation(context: ValidationContext, validation: Object, path: str) -> None:
    errors, message, expression = context.errors, validation.get("message") or "", validation.get("messageExpression")
    validate_expression(context, validation.get("expression"), f"{path}.expression", _NO_EXPRESSION)
    if expression and expression.isspace():
        errors.invalid(f"{path}.messageExpression", expression, "must be non-empty if specified")
    elif expression:
        validate_expression(context, expression, f"{path}.messageExpression")
    subject = "" if context.gates.has("details do not repeat the field") else "message "
    if message.isspace():
        errors.invalid(f"{path}.message", message, f"{subject}must be non-empty if specified")
    elif re.search(r"[\r\n]", message.strip()):
        errors.invalid(f"{path}.message", message, f"{subject}must not contain line breaks")
    errors.enum(f"{path}.reason", validation.get("reason"), ("Forbidden", "Invalid", "RequestEntityTooLarge"))


def _validate_audit_annotations(context: ValidationContext, entries: Optional[Sequence[Any]], policy_name: str) -> None:
    errors, keys = context.errors, set[str]()
    pairs = [
        (entry.get("key") or "", entry.get("valueExpression") or "", path)
        for entry, path in indexed(entries, "spec.auditAnnotations")
    ]
    if len(pairs) > 20:
        shown = struct_value(entries, [{"Key": key, "ValueExpression": value} for key, value, _path in pairs])
        errors.invalid("spec.auditAnnotations", shown, "must not have more than 20 auditAnnotations")
    for key, expression, path in pairs:
        if policy_name:
            errors.check_format(f"{path}.key", f"{policy_name}/{key}", context.label_key_errors)
        else:
            errors.invalid(f"{path}.key", key, "requires metadata.name be non-empty")
        if byte_length(expression.strip()) > 5120:
            errors.required(f"{path}.valueExpression", "must not exceed 5120 bytes in length")
        else:
            validate_expression(context, expression, f"{path}.valueExpression", "valueExpression is not specified")
        errors.distinct(f"{path}.key", key, keys)


def _validate_mutation(context: ValidationContext, mutation: Object, path: str) -> None:
    patch_type = mutation.get("patchType")
    context.errors.required_enum(f"{path}.patchType", patch_type, list(_PATCH_FIELDS))
    if patch_type not in _PATCH_FIELDS:
        return
    field = _PATCH_FIELDS[patch_type]
    if mutation.get(field) is None:
        context.errors.required(f"{path}.{field}", f"must be specified when patchType is {patch_type}")
    else:
        validate_expression(context, mutation[field].get("expression"), f"{path}.{field}.expression")
    for other in _PATCH_FIELDS.values():
        if other != field and mutation.get(other) is not None:
            context.errors.invalid(
                f"{path}.{other}", f"{{{other}}}", f"must not be specified when patchType is {patch_type}"
            )


def _validate_binding(context: ValidationContext, spec: Object) -> None:
    context.errors.optional_format("spec.policyName", spec.get("policyName"), dns1123_subdomain_errors)
    if spec.get("paramRef") is not None:
        _validate_param_ref(context, spec["paramRef"], "spec.paramRef")
    path = "spec.matchResources" if context.gates.has("matchResources is spelled correctly") else "spec.matchResouces"
    validate_match_resources(context, spec.get("matchResources") or {}, path)


def _validate_param_ref(context: ValidationContext, reference: Object, path: str) -> None:
    errors, name, selector = context.errors, reference.get("name"), reference.get("selector")
    errors.optional_format(f"{path}.name", name, path_segment_errors)
    if name and selector is not None:
        errors.forbidden(f"{path}.name", "name and selector are mutually exclusive")
    validate_label_selector(context, selector, f"{path}.selector")
    if name and selector is not None:
        errors.forbidden(f"{path}.selector", "name and selector are mutually exclusive")
    if not name and selector is None:
        errors.required(path, "one of name or selector must be specified")
    errors.required_enum(f"{path}.parameterNotFoundAction", reference.get("parameterNotFoundAction"), ("Deny", "Allow"))
