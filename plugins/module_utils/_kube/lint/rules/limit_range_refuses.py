# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod that violates a LimitRange of its namespace."""

from __future__ import annotations

from ...api.findings import IMPOSSIBLE
from ...resources.limit_ranges import violations
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.rollouts import rejected_pods


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads:
        ranges = context.limit_ranges.get(workload.namespace)
        if ranges and (errors := violations(context.admitted_spec(workload), ranges, context.gates)):
            names = ", ".join(each.name for each in ranges)
            message = f"LimitRange {names} rejects the pods: {'; '.join(dict.fromkeys(errors))}"
            fix = "adjust the requests and limits, or the LimitRange"
            yield rejected_pods(context, Diagnostic(workload, IMPOSSIBLE, workload.field("containers"), message, fix))


RULE = Rule("limit-range-refuses", scope=RELEASE, check=check)
