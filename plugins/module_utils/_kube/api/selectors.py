# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Label and node selectors: parsed once, matched many times.

Source: k8s.io/apimachinery `pkg/labels/selector.go` and `pkg/apis/meta/v1/helpers.go`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple, Optional

from .amount import MAX_INT64, MIN_INT64

LABEL_OPERATORS = ("In", "NotIn", "Exists", "DoesNotExist")
NODE_OPERATORS = (*LABEL_OPERATORS, "Gt", "Lt")

_SYMBOLS = {"Exists": "", "DoesNotExist": "", "In": " in ", "NotIn": " notin ", "Gt": ">", "Lt": "<", "=": "="}


class SelectorError(ValueError):
    """A selector that cannot be parsed, with upstream's message."""


class Requirement(NamedTuple):
    """One `key operator values` of a label or node selector."""

    key: str
    operator: str
    values: tuple[str, ...] = ()

    def matches(self, labels: Mapping[str, str]) -> bool:
        """Return whether the labels match. A missing key matches only NotIn and DoesNotExist."""
        value = labels.get(self.key)
        operator = self.operator
        if operator in ("In", "="):
            return value is not None and value in self.values
        if operator == "NotIn":
            return value is None or value not in self.values
        if operator == "Exists":
            return value is not None
        if operator == "DoesNotExist":
            return value is None
        return value is not None and self.compares(value)

    def compares(self, value: str) -> bool:
        """Evaluate `Gt` or `Lt` for a label value. Both sides must be 64-bit integers."""
        if self.operator not in ("Gt", "Lt") or len(self.values) != 1:
            return False
        left, right = parse_int64(value), parse_int64(self.values[0])
        if left is None or right is None:
            return False
        return left > right if self.operator == "Gt" else left < right

    def __str__(self) -> str:
        """Return the syntax of `kubectl --selector`, with sorted values (Requirement.String)."""
        values = ",".join(sorted(self.values))
        if self.operator in ("In", "NotIn"):
            values = f"({values})"
        negation = "!" if self.operator == "DoesNotExist" else ""
        return f"{negation}{self.key}{_SYMBOLS.get(self.operator, f' {self.operator} ')}{values}"


Selector = Optional[tuple[Requirement, ...]]
"""Requirements that must all match. None matches nothing, and an empty tuple matches everything."""

NOTHING: Selector = None
EVERYTHING: Selector = ()


def selects(selector: Selector, labels: Mapping[str, str]) -> bool:
    """Return whether the selector matches the labels."""
    if selector is None:
        return False
    for requirement in selector:  # noqa: SIM110 - hot path: all() with a generator takes twice as long
        if not requirement.matches(labels):
            return False
    return True


def selector_text(selector: Selector) -> str:
    """Format the selector as upstream does, sorted by key."""
    if selector is None:
        return "<none>"
    return ",".join(str(requirement) for requirement in sorted(selector, key=lambda entry: entry.key))


def selector_from_labels(labels: Mapping[str, str]) -> tuple[Requirement, ...]:
    """Return the selector for `matchLabels` or a `nodeSelector`."""
    return tuple(Requirement(key, "=", (value,)) for key, value in labels.items())


def label_selector(value: object) -> Selector:
    """Parse a LabelSelector, or raise `SelectorError`."""
    if value is None:
        return NOTHING
    if not isinstance(value, Mapping):
        raise SelectorError("a label selector must be a mapping")
    labels = {key: text or "" for key, text in (value.get("matchLabels") or {}).items()}
    expressions = value.get("matchExpressions") or ()
    return (
        *selector_from_labels(labels),
        *(parse_requirement(expression or {}, LABEL_OPERATORS) for expression in expressions),
    )


def parse_requirement(expression: Mapping[str, object], operators: tuple[str, ...] = NODE_OPERATORS) -> Requirement:
    """Parse an entry of `matchExpressions`, or raise `SelectorError`."""
    key, operator = expression.get("key") or "", expression.get("operator") or ""
    values = expression.get("values") or ()
    if not isinstance(values, (list, tuple)):
        raise SelectorError(f'values of "{key}" must be a list')
    if operator not in operators:
        raise SelectorError(f'"{operator}" is not a valid label selector operator')
    if operator in ("In", "NotIn") and not values:
        raise SelectorError("for 'in', 'notin' operators, values set can't be empty")
    if operator in ("Exists", "DoesNotExist") and values:
        raise SelectorError("values set must be empty for exists and does not exist")
    if operator in ("Gt", "Lt"):
        if len(values) != 1:
            raise SelectorError("for 'Gt', 'Lt' operators, exactly one value is required")
        if parse_int64(str(values[0])) is None:
            raise SelectorError("for 'Gt', 'Lt' operators, the value must be an integer")
    return Requirement(str(key), str(operator), tuple("" if entry is None else str(entry) for entry in values))


def parse_int64(value: str) -> Optional[int]:
    """Parse like Go's ParseInt(value, 10, 64): a sign and leading zeros are valid, spaces and underscores are not."""
    digits = value[1:] if value[:1] in ("+", "-") else value
    if not digits.isascii() or not digits.isdigit() or len(digits.lstrip("0")) > 19:
        return None
    number = int(digits.lstrip("0") or "0")
    number = -number if value[0] == "-" else number
    return number if MIN_INT64 <= number <= MAX_INT64 else None


def parse_canonical_int64(value: str) -> Optional[int]:
    """Parse an integer without `+` or leading zeros, as tolerations require (content.IsDecimalInteger)."""
    number = parse_int64(value)
    return number if number is not None and str(number) == value else None
