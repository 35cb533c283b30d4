# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate tolerations (kubernetes `pkg/apis/core/validation/validation.go` ValidateTolerations; Lt and Gt:
KEP-5471)."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from ...api.objects import Object
from ..context import ValidationContext
from ..field import FormattedValue, go_json, go_quote, indexed, json_value
from .declarative import DEFERS_KEYS

TAINT_EFFECTS = ("NoSchedule", "PreferNoSchedule", "NoExecute")
TOLERATION_FIELDS = ("Key", "Operator", "Value", "Effect")
_CANONICAL_INTEGER = re.compile(r"0|-?[1-9][0-9]*")
_GO_INTEGER = re.compile(r"[+-]?[0-9]+")


def validate_tolerations(context: ValidationContext, tolerations: Sequence[Any], path: str) -> None:
    for toleration, item_path in indexed(tolerations, path):
        key, operator, effect = toleration.get("key"), toleration.get("operator") or "", toleration.get("effect") or ""
        if not context.gates.has(DEFERS_KEYS):
            context.errors.optional_format(f"{item_path}.key", key, context.label_key_errors)
        if not key and operator != "Exists":
            detail = 'operator must be Exists when `key` is empty, which means "match all values and all keys"'
            context.errors.invalid(f"{item_path}.operator", json_value(operator), detail)
        if toleration.get("tolerationSeconds") is not None and effect != "NoExecute":
            detail = "effect must be 'NoExecute' when `tolerationSeconds` is set"
            context.errors.invalid(f"{item_path}.effect", json_value(effect), detail)
        _validate_operator(context, operator, toleration, item_path)
        context.errors.enum(f"{item_path}.effect", effect or None, TAINT_EFFECTS)


def _validate_operator(context: ValidationContext, operator: str, toleration: Object, path: str) -> None:
    errors, value = context.errors, toleration.get("value") or ""
    if operator in ("Equal", ""):
        messages = context.label_value_errors(value)
        if messages:
            errors.invalid(f"{path}.operator", value, ";".join(messages))
    elif operator == "Exists":
        if value:
            prints_value = context.gates.has("tolerations with a value print the value")
            bad_value = value if prints_value else _format_toleration(toleration)
            errors.invalid(f"{path}.operator", bad_value, "value must be empty when `operator` is 'Exists'")
    elif operator in ("Lt", "Gt") and context.gates.has("numeric tolerations are known"):
        if context.gates.enabled("TaintTolerationComparisonOperators"):
            _validate_number(context, value, f"{path}.value")
        else:
            errors.unsupported(f"{path}.operator", json_value(operator), ("Equal", "Exists", "Lt", "Gt"))
    else:
        errors.unsupported(f"{path}.operator", json_value(operator), ("Equal", "Exists"))


def _format_toleration(toleration: Object) -> FormattedValue:
    """Format a toleration in Go syntax, as up to 1.31. The real address of the pointer is unpredictable."""
    fields = ", ".join(f"{name}:{go_quote(toleration.get(name.lower()) or '')}" for name in TOLERATION_FIELDS)
    seconds = "(*int64)(nil)" if toleration.get("tolerationSeconds") is None else "(*int64)(0xc000000000)"
    return FormattedValue(toleration.get("value"), f"core.Toleration{{{fields}, TolerationSeconds:{seconds}}}")


def _validate_number(context: ValidationContext, value: str, path: str) -> None:
    if not value:
        context.errors.invalid(path, value, "must be non-empty")
    elif not _CANONICAL_INTEGER.fullmatch(value):
        context.errors.invalid(path, value, "must be a valid decimal integer in canonical form")
    if not _GO_INTEGER.fullmatch(value):
        context.errors.invalid(path, value, f"strconv.ParseInt: parsing {go_json(value)}: invalid syntax")
    elif len(value) > 20 or not -(1 << 63) <= int(value) < 1 << 63:
        context.errors.invalid(path, value, f"strconv.ParseInt: parsing {go_json(value)}: value out of range")
