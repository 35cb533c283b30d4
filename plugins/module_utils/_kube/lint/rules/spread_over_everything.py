# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A topology spread constraint with an empty selector."""

from __future__ import annotations

from ...api.findings import DEAD, FRAGILE
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule
from ..support.selectors import is_empty


def check(context: CheckContext) -> Diagnostics:
    for workload in context.decoded_with("topologySpreadConstraints"):
        for path, constraint in workload.indexed("topologySpreadConstraints"):
            if is_empty(constraint.get("labelSelector")) and not constraint.get("matchLabelKeys"):
                certainty, effect = DEAD, "counts no existing pod, so the constraint has no effect"
                if context.gates.has("empty spread selectors count all pods"):
                    certainty, effect = FRAGILE, "counts all pods of the namespace, including those of other workloads"
                message = f"an empty labelSelector {effect}"
                yield Diagnostic(workload, certainty, f"{path}.labelSelector", message, value={})


RULE = Rule("spread-over-everything", scope=OBJECT, check=check, group=TRAP)
