# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An autoscaler whose maxReplicas exceeds the nodes or zones that its pods can use."""

from __future__ import annotations

from ...api.findings import FRAGILE
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.autoscalers import maxima_by_target
from ..support.domains import one_per_domain


def check(context: CheckContext) -> Diagnostics:
    autoscalers = maxima_by_target(context)
    for workload in context.workloads:
        if autoscaler := autoscalers.get(workload.key):
            for constraint in one_per_domain(context, workload):
                if constraint.domains is not None and (workload.replicas or 0) <= constraint.domains < autoscaler.pods:
                    message = f"{workload} cannot scale to {autoscaler.pods}: {constraint}"
                    fix = f"lower {autoscaler.field}, add nodes, or relax the constraint"
                    yield Diagnostic(autoscaler.obj, FRAGILE, f"spec.{autoscaler.field}", message, fix)


RULE = Rule("autoscaler-exceeds-domains", scope=RELEASE, check=check)
