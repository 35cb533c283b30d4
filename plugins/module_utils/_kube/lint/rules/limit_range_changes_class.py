# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A LimitRange whose defaults change the QoS class of a pod."""

from __future__ import annotations

from ...api.findings import STYLE
from ...resources.defaulting import default_pod_spec
from ...resources.qos import qos_class
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads:
        ranges = context.limit_ranges.get(workload.namespace, [])
        if any(each.requests or each.limits for each in ranges):
            before = qos_class(default_pod_spec(context.own_spec(workload), context.gates), context.gates)
            after = qos_class(context.admitted_spec(workload), context.gates)
            if before != after:
                names = ", ".join(each.name for each in ranges)
                message = f"LimitRange {names} adds defaults that change the QoS class from {before} to {after}"
                fix = "set the requests and limits in the containers"
                yield Diagnostic(workload, STYLE, workload.field("containers"), message, fix)


RULE = Rule("limit-range-changes-class", scope=RELEASE, check=check)
