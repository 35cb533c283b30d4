# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a FlowSchema or PriorityLevelConfiguration (kubernetes 1.37 `pkg/apis/flowcontrol/validation`)."""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from typing import NamedTuple, Optional

from ...api.names import dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed, indexed_strings, json_value, strings, struct_value
from ..metadata import object_name
from .admission_rules import validate_wildcard_list

_VERBS = ("create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch")
_SUBJECT_FIELDS = {"ServiceAccount": "serviceAccount", "User": "user", "Group": "group"}
_NON_NEGATIVE = "must be a non-negative integer"
_PERCENT = "must be between 0 and 100, inclusive"


class _Member(NamedTuple):
    """The field of one type of a union, and the conditions that errors name if it is forbidden or required."""

    field: str
    forbidden: str
    required: str = ""


_Members = Mapping[str, Optional[_Member]]
_LEVEL_MEMBERS: _Members = {
    "Exempt": _Member("exempt", "the type is Limited"),
    "Limited": _Member("limited", "the type is not Limited", "when type is Limited"),
}
_RESPONSE_MEMBERS: _Members = {
    "Queue": _Member(
        "queuing", "limited.limitResponse.type is not Limited", "if limited.limitResponse.type is Limited"
    ),
    "Reject": None,
}


def validate_flow_schema(context: ValidationContext, schema: Object) -> None:
    errors, spec, path = context.errors, schema.get("spec") or {}, "spec.matchingPrecedence"
    precedence = spec.get("matchingPrecedence") or 1000
    errors.at_least(path, precedence, 1, "must be a positive value")
    errors.at_most(path, precedence, 10000, "must not be greater than 10000")
    if precedence == 1 and object_name(schema) != "exempt":
        errors.invalid(path, precedence, "only the schema named 'exempt' may have matchingPrecedence 1")
    method, methods = spec.get("distinguisherMethod"), ("ByNamespace", "ByUser")
    if method is not None and method.get("type") not in methods:
        errors.unsupported(
            "spec.distinguisherMethod.type", struct_value(method, {"Type": method.get("type") or ""}), methods
        )
    level = (spec.get("priorityLevelConfiguration") or {}).get("name")
    errors.required_format(
        "spec.priorityLevelConfiguration.name", level, dns1123_subdomain_errors, "must reference a priority level"
    )
    for rule, path in indexed(spec.get("rules"), "spec.rules"):
        _validate_rule(context, rule, path)
    _skip_mandatory(context, schema)


def _skip_mandatory(context: ValidationContext, manifest: Object) -> None:
    if object_name(manifest) in ("exempt", "catch-all"):
        context.errors.skip("spec", "the API server requires a fixed spec for this name, which the gate does not know")


def _validate_rule(context: ValidationContext, rule: Object, path: str) -> None:
    if not rule.get("subjects"):
        context.errors.required(f"{path}.subjects", "subjects must contain at least one value")
    for subject, item_path in indexed(rule.get("subjects"), f"{path}.subjects"):
        _validate_subject(context, subject, item_path)
    if not rule.get("resourceRules") and not rule.get("nonResourceRules"):
        context.errors.required(path, "at least one of resourceRules and nonResourceRules has to be non-empty")
    for item, item_path in indexed(rule.get("resourceRules"), f"{path}.resourceRules"):
        _validate_verbs(context, strings(item.get("verbs")), f"{item_path}.verbs")
        _validate_resources(context, item, item_path)
    for item, item_path in indexed(rule.get("nonResourceRules"), f"{path}.nonResourceRules"):
        _validate_verbs(context, strings(item.get("verbs")), f"{item_path}.verbs")
        _validate_urls(context, strings(item.get("nonResourceURLs")), f"{item_path}.nonResourceURLs")


def _validate_subject(context: ValidationContext, subject: Object, path: str) -> None:
    errors, kind = context.errors, subject.get("kind") or ""
    errors.enum(f"{path}.kind", kind, sorted(_SUBJECT_FIELDS))
    if kind not in _SUBJECT_FIELDS:
        return
    field = _SUBJECT_FIELDS[kind]
    if (member := subject.get(field)) is None:
        errors.required(f"{path}.{field}", f"{field} is required when subject kind is '{kind}'")
    elif kind == "ServiceAccount":
        if member.get("name") != "*":
            errors.required_format(f"{path}.{field}.name", member.get("name"), dns1123_subdomain_errors)
        detail = "must specify namespace for service account"
        errors.required_format(f"{path}.{field}.namespace", member.get("namespace"), dns1123_label_errors, detail)
    else:
        errors.required_fields(f"{path}.{field}", member, "name")
    for other, field in _SUBJECT_FIELDS.items():
        if other != kind and subject.get(field) is not None:
            errors.forbidden(f"{path}.{field}", f"{field} is forbidden when subject kind is not '{other}'")


def _validate_verbs(context: ValidationContext, verbs: Sequence[str], path: str) -> None:
    validate_wildcard_list(context, verbs, path, "verbs", "verbs must contain at least one value")
    if "*" not in verbs and not set(verbs).issubset(_VERBS):
        context.errors.unsupported(path, verbs, _VERBS)


def _validate_resources(context: ValidationContext, rule: Object, path: str) -> None:
    for field, noun in (("apiGroups", "api group"), ("resources", "resource")):
        detail = f"resource rules must supply at least one {noun}"
        validate_wildcard_list(context, strings(rule.get(field)), f"{path}.{field}", f"{noun}s", detail)
    namespaces = strings(rule.get("namespaces"))
    if namespaces or not rule.get("clusterScope"):
        detail = "resource rules that are not cluster scoped must supply at least one namespace"
        validate_wildcard_list(context, namespaces, f"{path}.namespaces", "namespaces", detail)
    if "*" in namespaces:
        return
    for name, item_path in indexed_strings(namespaces, f"{path}.namespaces"):
        for message in dns1123_label_errors(name):
            context.errors.invalid(
                item_path, name, f"each member of this list must be '*' or a DNS-1123 label; {message}"
            )


def _validate_urls(context: ValidationContext, urls: Sequence[str], path: str) -> None:
    validate_wildcard_list(context, urls, path, "non-resource URLs", "nonResourceURLs must contain at least one value")
    if "*" in urls:
        return
    for url, item_path in indexed_strings(urls, path):
        broken = {
            "must not be empty": not url,
            "must start with slash": not url.startswith("/"),
            "must not contain white-space": " " in url,
            "must not contain double slash": "//" in url,
            "wildcard can only do suffix matching": "*" in url.removesuffix("/*"),
        }
        context.errors.invalid_each(item_path, url, [detail for detail, applies in broken.items() if applies][:1])


def validate_priority_level(context: ValidationContext, level: Object) -> None:
    errors, spec = context.errors, level.get("spec") or {}
    level_type = spec.get("type") or ""
    if (object_name(level) == "exempt") != (level_type == "Exempt"):
        detail = "must be 'Exempt' if and only if `name` is 'exempt'"
        if not context.gates.has("details do not repeat the field"):
            detail = "type must be 'Exempt' if and only if name is 'exempt'"
        errors.invalid("spec.type", json_value(level_type), detail)
    _validate_union(context, spec, "spec", _LEVEL_MEMBERS)
    if level_type == "Limited" and spec.get("limited") is not None:
        _validate_limited(context, spec["limited"], "spec.limited")
    elif context.is_declarative and spec.get("limited") is not None:
        response = spec["limited"].get("limitResponse") or {}
        _validate_declared_union(context, response, "spec.limited.limitResponse", _RESPONSE_MEMBERS)
    if level_type == "Exempt":
        exempt = spec.get("exempt") or {}
        errors.at_least(
            "spec.exempt.nominalConcurrencyShares", exempt.get("nominalConcurrencyShares"), 0, _NON_NEGATIVE
        )
        errors.between("spec.exempt.lendablePercent", exempt.get("lendablePercent"), (0, 100), _PERCENT)
    _skip_mandatory(context, level)


def _validate_union(context: ValidationContext, union: Object, path: str, members: _Members) -> None:
    """Validate a struct whose `type` selects one of its fields."""
    selected = union.get("type") or ""
    if selected or not context.gates.has("missing replica limits and priority level types are required"):
        context.errors.enum(f"{path}.type", selected, sorted(members))
    elif not context.is_declarative:
        context.errors.required(f"{path}.type")
    if context.is_declarative:
        _validate_declared_union(context, union, path, members)
    elif selected in members:
        for name, member in members.items():
            if member and name != selected and union.get(member.field) is not None:
                context.errors.forbidden(f"{path}.{member.field}", f"must be nil if {member.forbidden}")
        if (member := members[selected]) and member.required and union.get(member.field) is None:
            context.errors.required(f"{path}.{member.field}", f"must not be empty {member.required}")


def _validate_declared_union(context: ValidationContext, union: Object, path: str, members: _Members) -> None:
    for name, member in members.items():
        if member and name != union.get("type") and union.get(member.field) is not None:
            context.declarative.forbidden(f"{path}.{member.field}", "")
        elif member and member.required and name == union.get("type") and union.get(member.field) is None:
            context.declarative.required(f"{path}.{member.field}")
    context.declarative.required_fields(path, union, "type")


def _validate_limited(context: ValidationContext, limited: Object, path: str) -> None:
    errors, response = context.errors, limited.get("limitResponse") or {}
    errors.at_least(f"{path}.nominalConcurrencyShares", limited.get("nominalConcurrencyShares"), 0, _NON_NEGATIVE)
    _validate_union(context, response, f"{path}.limitResponse", _RESPONSE_MEMBERS)
    if response.get("type") == "Queue":
        _validate_queuing(context, response.get("queuing") or {}, f"{path}.limitResponse.queuing")
    errors.between(f"{path}.lendablePercent", limited.get("lendablePercent"), (0, 100), _PERCENT)
    errors.at_least(
        f"{path}.borrowingLimitPercent", limited.get("borrowingLimitPercent"), 0, f"if specified, {_NON_NEGATIVE}"
    )


def _validate_queuing(context: ValidationContext, queuing: Object, path: str) -> None:
    errors, queues, hand = context.errors, queuing.get("queues") or 64, queuing.get("handSize") or 8
    errors.at_least(f"{path}.queueLengthLimit", queuing.get("queueLengthLimit") or 50, 1, "must be positive")
    errors.at_least(f"{path}.queues", queues, 1, "must be positive")
    errors.at_most(f"{path}.queues", queues, 10_000_000, "must not be greater than 10000000")
    if hand < 0:
        errors.invalid(f"{path}.handSize", hand, "must be positive")
    elif hand > queues:
        errors.invalid(f"{path}.handSize", hand, f"should not be greater than queues ({queues})")
    elif math.log2(queues) * hand > 60:
        detail = f"required entropy bits of deckSize {queues} and handSize {hand} should not be greater than 60"
        errors.invalid(f"{path}.handSize", hand, detail)
