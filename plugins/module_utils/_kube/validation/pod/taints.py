# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tolerations of pods and taints of nodes, as kube-apiserver refuses them.

Rules: kubernetes `pkg/apis/core/validation/validation.go` ValidateTolerations, validateNodeTaints (1.28 - 1.37);
numeric operators KEP-5471 (alpha since 1.35).
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from ..context import ValidationContext
from ..field import FormattedValue, go_json, named, quoted

EFFECTS = ("NoSchedule", "PreferNoSchedule", "NoExecute")
_FIELDS = ("Key", "Operator", "Value", "Effect")
_INTEGER = re.compile(r"0|-?[1-9][0-9]*")
_GO_INTEGER = re.compile(r"[+-]?[0-9]+")


def check_tolerations(review: ValidationContext, tolerations: Sequence[Any], path: str) -> None:
    for index, toleration in enumerate(tolerations):
        _toleration(review, toleration or {}, f"{path}[{index}]")


def _toleration(review: ValidationContext, toleration: Mapping[str, Any], path: str) -> None:
    errors = review.errors
    key, operator, effect = (toleration.get(name) or "" for name in ("key", "operator", "effect"))
    if key:
        errors.invalid_each(f"{path}.key", key, review.options.label_key(key))
    elif operator != "Exists":
        errors.invalid(
            f"{path}.operator",
            named(operator),
            'operator must be Exists when `key` is empty, which means "match all values and all keys"',
        )
    if toleration.get("tolerationSeconds") is not None and effect != "NoExecute":
        errors.invalid(f"{path}.effect", named(effect), "effect must be 'NoExecute' when `tolerationSeconds` is set")
    _operator(review, operator, toleration, path)
    if effect and effect not in EFFECTS:
        errors.unsupported(f"{path}.effect", named(effect), EFFECTS)


def _operator(review: ValidationContext, operator: str, toleration: Mapping[str, Any], path: str) -> None:
    errors, value = review.errors, toleration.get("value") or ""
    if operator in ("Equal", ""):
        reasons = review.options.label_value(value)
        if reasons:
            errors.invalid(f"{path}.operator", value, ";".join(reasons))
    elif operator == "Exists":
        if value:
            shown = _whole(toleration) if review.options.exists_value_whole else value
            errors.invalid(f"{path}.operator", shown, "value must be empty when `operator` is 'Exists'")
    elif operator in ("Lt", "Gt") and review.options.knows_numeric_tolerations:
        if review.options.numeric_tolerations:
            _number(review, value, f"{path}.value")
        else:
            errors.unsupported(f"{path}.operator", named(operator), ("Equal", "Exists", "Lt", "Gt"))
    else:
        errors.unsupported(f"{path}.operator", named(operator), ("Equal", "Exists"))


def _whole(toleration: Mapping[str, Any]) -> FormattedValue:
    """The toleration in Go's own syntax, as it was printed up to 1.31; its seconds were an address there."""
    fields = ", ".join(f"{name}:{quoted(toleration.get(name.lower()) or '')}" for name in _FIELDS)
    seconds = "(*int64)(nil)" if toleration.get("tolerationSeconds") is None else "(*int64)(0xc000000000)"
    return FormattedValue(toleration.get("value"), f"core.Toleration{{{fields}, TolerationSeconds:{seconds}}}")


def _number(review: ValidationContext, value: str, path: str) -> None:
    if not value:
        review.errors.invalid(path, value, "must be non-empty")
    elif not _INTEGER.fullmatch(value):
        review.errors.invalid(path, value, "must be a valid decimal integer in canonical form")
    if not _GO_INTEGER.fullmatch(value):
        review.errors.invalid(path, value, f"strconv.ParseInt: parsing {go_json(value)}: invalid syntax")
    elif len(value) > 20 or not -(1 << 63) <= int(value) < 1 << 63:
        review.errors.invalid(path, value, f"strconv.ParseInt: parsing {go_json(value)}: value out of range")


def check_taints(review: ValidationContext, taints: Sequence[Any], path: str) -> None:
    """Taints must be unique by key and effect; the path is `metadata.taints`, as upstream has it."""
    seen = set()
    for index, item in enumerate(taints):
        taint = item or {}
        place = f"{path}[{index}]"
        key, value, effect = (taint.get(name) or "" for name in ("key", "value", "effect"))
        review.errors.invalid_each(f"{place}.key", key, review.options.label_key(key))
        reasons = review.options.label_value(value)
        if reasons:
            review.errors.invalid(f"{place}.value", value, ";".join(reasons))
        if not effect:
            review.errors.required(f"{place}.effect")
        elif effect not in EFFECTS:
            review.errors.unsupported(f"{place}.effect", named(effect), EFFECTS)
        if (key, effect) in seen:
            review.errors.duplicate(place, _shown(review, taint), "taints must be unique by key and effect pair")
        seen.add((key, effect))


def _shown(review: ValidationContext, taint: Mapping[str, Any]) -> FormattedValue:
    """A taint as errors print it: JSON of the server's struct, in Go's own syntax up to 1.33."""
    fields = {name: taint.get(name.lower()) or "" for name in ("Key", "Value", "Effect")}
    if review.options.json_values:
        return FormattedValue(taint, go_json({**fields, "TimeAdded": taint.get("timeAdded")}))
    told = ", ".join(f"{name}:{quoted(text)}" for name, text in fields.items())
    return FormattedValue(taint, f"core.Taint{{{told}, TimeAdded:(*v1.Time)(nil)}}")
