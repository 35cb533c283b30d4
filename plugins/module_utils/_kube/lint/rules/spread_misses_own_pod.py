# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A topology spread constraint that counts only the pods of other workloads."""

from __future__ import annotations

from ...api.edits import Edit, either
from ...api.findings import DEAD
from ...api.selectors import selector_text
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, Diagnostic, Diagnostics, Rule
from ..support.selectors import mismatched_spread_selectors, selecting_itself


def check(context: CheckContext) -> Diagnostics:
    for workload, field, value, selector in mismatched_spread_selectors(context):
        if context.matches_any_pod(workload.namespace, selector):
            message = f"{selector_text(selector)} matches only pods of other workloads, so the replicas are not spread"
            fix = either(Edit("use the pod's labels in labelSelector", selecting_itself(workload, field)))
            yield Diagnostic(workload, DEAD, field, message, fix, value=value)


RULE = Rule("spread-misses-own-pod", scope=OBJECT, check=check)
