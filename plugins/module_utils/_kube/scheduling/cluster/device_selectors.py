# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evaluate the common CEL selectors of devices: comparisons of the driver, attributes and capacities, joined by `&&`.

Source: k8s.io/dynamic-resource-allocation/cel/compile.go (1.34 - 1.37). The result of any other term is unknown.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from functools import lru_cache
from operator import eq, ge, gt, le, lt, ne
from typing import Any, Callable, NamedTuple, Optional

from ...api.quantity import QuantityError, parse_quantity

Attribute = tuple[str, str]  # domain and name
DRIVER: Attribute = ("", "driver")

_STRING = r"""(?:'[^'\\]*'|"[^"\\]*")"""
_NAME = rf"\[(?P<domain>{_STRING})\](?:\.(?P<name>\w+)|\[(?P<key>{_STRING})\])"
_OPERATOR = r"\s*(?P<operator>[=!<>]=|[<>])\s*"
_COMPARISON = re.compile(
    rf"device\.(?:driver|attributes{_NAME}){_OPERATOR}(?P<value>{_STRING}|true|false|-?[0-9]{{1,18}})"
)
_CAPACITY = re.compile(
    rf"device\.capacity{_NAME}\.(?P<method>compareTo|isGreaterThan|isLessThan)\(quantity\((?P<value>{_STRING})\)\)"
    rf"(?:{_OPERATOR}0)?"
)
_OPERATORS: Mapping[str, Callable[[Any, Any], bool]] = {
    "==": eq,
    "!=": ne,
    "<": lt,
    "<=": le,
    ">": gt,
    ">=": ge,
    "isGreaterThan": gt,
    "isLessThan": lt,
}
_TOKEN = re.compile(rf"""{_STRING}|&&|\|\||//|[?'"()\[\]{{}}]""")


class _Comparison(NamedTuple):
    attribute: Attribute
    operator: str
    value: object


def selects_device(expressions: Iterable[str], attributes: Mapping[Attribute, object]) -> Optional[bool]:
    """Return whether all expressions are true for a device, or None if that depends on an unknown term."""
    results = [_evaluate(term, attributes) for expression in expressions for term in _parse(expression)]
    return False if False in results else None if None in results else True


def _evaluate(term: Optional[_Comparison], attributes: Mapping[Attribute, object]) -> Optional[bool]:
    if term is None or type(attributes.get(term.attribute)) is not type(term.value):
        return None
    return _OPERATORS[term.operator](attributes[term.attribute], term.value)


@lru_cache(maxsize=256)
def _parse(expression: str) -> list[Optional[_Comparison]]:
    """Split an expression at each `&&` outside of brackets, unless an operator of lower precedence is there."""
    terms, start, depth = [], 0, 0
    for token in _TOKEN.finditer(expression):
        depth += (token[0] in "([{") - (token[0] in ")]}")
        if token[0] in ("//", "'", '"') or (not depth and token[0] in ("||", "?")):
            return [None]
        if not depth and token[0] == "&&":
            terms.append(expression[start : token.start()])
            start = token.end()
    return [_comparison(term.strip()) for term in (*terms, expression[start:])]


def _comparison(term: str) -> Optional[_Comparison]:
    if match := _COMPARISON.fullmatch(term):
        literal = match["value"]
        value = literal[1:-1] if literal[0] in "'\"" else literal == "true" if literal.isalpha() else int(literal)
        return _Comparison(_attribute(match) if match["domain"] else DRIVER, match["operator"], value)
    match = _CAPACITY.fullmatch(term)
    if match is None or (match["method"] == "compareTo") != bool(match["operator"]):
        return None
    attribute, amount = capacity(_attribute(match), match["value"][1:-1])
    return None if amount is None else _Comparison(attribute, match["operator"] or match["method"], amount)


def _attribute(match: re.Match[str]) -> Attribute:
    return match["domain"][1:-1], match["name"] or match["key"][1:-1]


def capacity(attribute: Attribute, quantity: object) -> tuple[Attribute, Optional[int]]:
    """Return a capacity as an attribute of its own. Its value is in thousandths, or None if it is invalid."""
    key = attribute[0], f"capacity {attribute[1]}"
    try:
        return key, parse_quantity(quantity).milli_value()
    except QuantityError:
        return key, None
