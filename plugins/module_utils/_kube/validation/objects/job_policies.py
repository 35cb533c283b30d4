# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the pod failure policy and the success policy of a Job.

Upstream: kubernetes `pkg/apis/batch/validation/validation.go` validatePodFailurePolicy, validateSuccessPolicy.
"""

from __future__ import annotations

import re
from typing import Optional

from ...api.names import dns1123_label_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import OMITTED, go_quote, indexed, struct_value
from ..pod.containers import container_names

_ACTIONS = ("Count", "FailIndex", "FailJob", "Ignore")
_MAX_RULES = 20
_MAX_EXIT_CODES = 255
_MAX_INDEXES_BYTES = 64 * 1024
_INTEGER = re.compile(r"[+-]?[0-9]{1,18}")


def validate_pod_failure_policy(context: ValidationContext, spec: Object, path: str) -> None:
    rules = spec["podFailurePolicy"].get("rules") or ()
    context.errors.max_items(f"{path}.rules", rules, _MAX_RULES)
    names: set[str] = set()
    for rule, item_path in indexed(rules, f"{path}.rules"):
        _validate_failure_rule(context, spec, rule, item_path)
        if (name := rule.get("name")) is not None and context.gates.enabled("PodFailurePolicyName"):
            context.errors.distinct(f"{item_path}.name", name, names)
            context.deferred.invalid_each(f"{item_path}.name", name, dns1123_label_errors(name, "bytes"))


def _validate_failure_rule(context: ValidationContext, spec: Object, rule: Object, path: str) -> None:
    errors, action = context.errors, rule.get("action")
    per_index = context.gates.enabled("JobBackoffLimitPerIndex")
    actions = [name for name in _ACTIONS if per_index or name != "FailIndex"]
    errors.required_enum(f"{path}.action", action, actions, f"valid values: [{' '.join(map(go_quote, actions))}]")
    if action == "FailIndex" and per_index and spec.get("backoffLimitPerIndex") is None:
        errors.invalid(f"{path}.action", action, "requires the backoffLimitPerIndex to be set")
    exit_codes, conditions = rule.get("onExitCodes"), rule.get("onPodConditions") or ()
    if exit_codes is not None:
        _validate_exit_codes(context, spec, exit_codes, f"{path}.onExitCodes")
    errors.max_items(f"{path}.onPodConditions", conditions, _MAX_RULES)
    for condition, item_path in indexed(conditions, f"{path}.onPodConditions"):
        errors.check_format(f"{item_path}.type", condition.get("type") or "", context.label_key_errors)
        errors.enum(f"{item_path}.status", condition.get("status") or "True", ("False", "True", "Unknown"))
    if exit_codes is not None and conditions:
        errors.invalid(path, OMITTED, "specifying both OnExitCodes and OnPodConditions is not supported")
    if exit_codes is None and not conditions:
        errors.invalid(path, OMITTED, "specifying one of OnExitCodes and OnPodConditions is required")


def _validate_exit_codes(context: ValidationContext, spec: Object, requirement: Object, path: str) -> None:
    errors, operator, name = context.errors, requirement.get("operator"), requirement.get("containerName")
    errors.required_enum(f"{path}.operator", operator, ("In", "NotIn"), 'valid values: ["In" "NotIn"]')
    pod_spec = (spec.get("template") or {}).get("spec") or {}
    if name is not None and name not in container_names(pod_spec, "containers", "initContainers"):
        detail = "must be one of the container or initContainer names in the pod template"
        errors.invalid(f"{path}.containerName", name, detail)
    values = [value or 0 for value in requirement.get("values") or ()]
    if not values:
        errors.invalid(f"{path}.values", requirement.get("values"), "at least one value is required")
    errors.max_items(f"{path}.values", values, _MAX_EXIT_CODES)
    seen: set[int] = set()
    for index, value in enumerate(values):
        if operator == "In" and value == 0:
            errors.invalid(f"{path}.values[{index}]", value, "must not be 0 for the In operator")
        errors.distinct(f"{path}.values[{index}]", value, seen)
    if values != sorted(values):
        errors.invalid(f"{path}.values", values, "must be ordered")


def validate_success_policy(context: ValidationContext, spec: Object, path: str) -> None:
    errors, rules = context.errors, spec["successPolicy"].get("rules")
    if spec.get("completionMode") != "Indexed":
        fields = {"SucceededIndexes": "succeededIndexes", "SucceededCount": "succeededCount"}
        structs = rules and [{name: (rule or {}).get(field) for name, field in fields.items()} for rule in rules]
        bad_value = struct_value(spec["successPolicy"], {"Rules": structs})
        errors.invalid(path, bad_value, "requires indexed completion mode")
        return
    if not rules:
        errors.required(f"{path}.rules", "at least one rules must be specified when the successPolicy is specified")
    errors.max_items(f"{path}.rules", rules or (), _MAX_RULES)
    for rule, item_path in indexed(rules, f"{path}.rules"):
        _validate_success_rule(context, rule, spec.get("completions"), item_path)


def _validate_success_rule(context: ValidationContext, rule: Object, completions: Optional[int], path: str) -> None:
    errors, count, indexes = context.errors, rule.get("succeededCount"), rule.get("succeededIndexes")
    if count is None and indexes is None:
        errors.required(path, "at least one of succeededCount or succeededIndexes must be specified")
    if completions is None:  # upstream crashes here; the missing field has its own error
        return
    total = 0
    if indexes is not None:
        if len(indexes) > _MAX_INDEXES_BYTES:
            errors.too_long(f"{path}.succeededIndexes", _MAX_INDEXES_BYTES)
        try:
            total = _count_indexes(indexes, completions)
        except ValueError as error:
            errors.invalid(f"{path}.succeededIndexes", indexes, f"error parsing succeededIndexes: {error}")
    errors.non_negative(f"{path}.succeededCount", count)
    if count is not None and count > completions:
        detail = f"must be less than or equal to {completions} (the number of specified completions)"
        errors.invalid(f"{path}.succeededCount", count, detail)
    if count is not None and indexes is not None and count > total:
        limit = f"{total} (the number of indexes in the specified succeededIndexes field)"
        errors.invalid(f"{path}.succeededCount", count, f"must be less than or equal to {limit}")


def _count_indexes(text: str, completions: int) -> int:
    """Return the number of indexes in a text such as `0-2,4`, or raise ValueError (validateIndexesFormat)."""
    if not text:
        return 0
    total, previous = 0, -1
    for interval in text.split(","):
        parts = interval.split("-")
        if len(parts) > 2:
            rule = "an index interval can have at most two parts separated by '-'"
            raise ValueError(f"the fragment {go_quote(interval)} violates the requirement that {rule}")
        for part in parts:
            if not _INTEGER.fullmatch(part):
                raise ValueError(f"cannot convert string to integer for index: {go_quote(part)}")
            if int(part) >= completions:
                raise ValueError(f"too large index: {go_quote(part)}")
        first, last = int(parts[0]), int(parts[-1])
        if len(parts) == 2 and first >= last:
            raise ValueError(f"non-increasing order, previous: {first}, current: {last}")
        if previous >= first:
            raise ValueError(f"non-increasing order, previous: {previous}, current: {first}")
        total += last - first + 1
        previous = last
    return total
