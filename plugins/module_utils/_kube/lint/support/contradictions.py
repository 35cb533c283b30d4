# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Node selector requirements that exclude each other, such as `zone In [a]` and `zone In [b]`.

The semantics are those of k8s.io/component-helpers scheduling/corev1/nodeaffinity (0.28 - 0.38).
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from ...api.amount import MAX_INT64, MIN_INT64
from ...api.objects import items, mappings, text
from ...api.selectors import parse_int64
from ..framework.objects import Object


def conflicting_keys(node_selector: Object, term: Object) -> list[str]:
    """Return the label keys for which no value satisfies both the nodeSelector and the term's expressions."""
    by_key: dict[str, list[Object]] = {}
    for key, value in node_selector.items():
        by_key[key] = [{"operator": "In", "values": [value]}]
    for expression in mappings(term.get("matchExpressions")):
        by_key.setdefault(text(expression.get("key")), []).append(expression)
    return [key for key, expressions in by_key.items() if not is_satisfiable(expressions)]


def is_satisfiable(expressions: Iterable[Object]) -> bool:
    """Return whether one value of a label, or its absence, satisfies all expressions."""
    values: dict[str, list[list[str]]] = {}
    for expression in expressions:
        operands = [text(value) for value in items(expression.get("values"))]
        values.setdefault(text(expression.get("operator")), []).append(operands)
    if "DoesNotExist" in values:
        return values.keys().isdisjoint(["In", "Exists", "Gt", "Lt"])
    # A bound that is not an integer matches nothing.
    lower = max((_integer(each, MAX_INT64) for each in values.get("Gt", ())), default=MIN_INT64)
    upper = min((_integer(each, MIN_INT64) for each in values.get("Lt", ())), default=MAX_INT64)
    if "In" not in values:
        return upper - lower > 1
    allowed = set(values["In"][0]).intersection(*values["In"]).difference(*values.get("NotIn", ()))
    if "Gt" in values or "Lt" in values:
        return any(lower < _integer([value], MIN_INT64) < upper for value in allowed)
    return bool(allowed)


def _integer(values: Sequence[str], default: int) -> int:
    number = parse_int64(values[0]) if len(values) == 1 else None
    return default if number is None else number
