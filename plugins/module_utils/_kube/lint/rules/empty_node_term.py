# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node selector term without requirements, which matches no node."""

from __future__ import annotations

from ...api.findings import DEAD, IMPOSSIBLE
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for workload in context.decoded_with("affinity"):
        for term in workload.node_terms():
            if not term.value.get("matchExpressions") and not term.value.get("matchFields"):
                is_only = term.required and sum(each.required for each in workload.node_terms()) == 1
                certainty, effect = (IMPOSSIBLE, "the pod is unschedulable") if is_only else (DEAD, "it has no effect")
                message = f"an empty term matches no node, so {effect}"
                yield Diagnostic(workload, certainty, term.field, message, value=term.value)


RULE = Rule("empty-node-term", scope=OBJECT, check=check, group=TRAP)
