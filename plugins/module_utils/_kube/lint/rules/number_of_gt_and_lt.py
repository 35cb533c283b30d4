# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Gt or Lt requirement whose value is not an integer."""

from __future__ import annotations

from ...api.findings import DEAD
from ...api.objects import items, text
from ...api.selectors import parse_int64
from ..framework.context import CheckContext
from ..framework.objects import indexed
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for workload in context.decoded_with("affinity"):
        for term in workload.node_terms():
            for path, expression in indexed(term.value, "matchExpressions", term.field):
                operator, values = expression.get("operator"), items(expression.get("values"))
                if operator in ("Gt", "Lt") and len(values) == 1 and parse_int64(text(values[0])) is None:
                    message = f"the value of {operator} is not a 64-bit integer, so the term matches no node"
                    yield Diagnostic(workload, DEAD, f"{path}.values[0]", message, value=values[0])


RULE = Rule("number-of-gt-and-lt", scope=OBJECT, check=check, group=TRAP)
