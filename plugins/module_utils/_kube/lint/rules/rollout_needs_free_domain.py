# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rollout whose first surge pod finds no free node or zone (Kubernetes pkg/controller/deployment/rolling.go)."""

from __future__ import annotations

from ...api.findings import BLOCKED, FRAGILE
from ...scheduling.simulation.rollout_limits import deployment_limits
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.domains import one_per_domain


def check(context: CheckContext) -> Diagnostics:
    if context.rollouts is not None:  # The simulation is exact, and rollout-stuck reports its result.
        return
    for workload in context.workloads:
        if workload.kind == "Deployment" and workload.replicas and not deployment_limits(workload.ref).unavailable:
            for constraint in one_per_domain(context, workload):
                if constraint.across_revisions and constraint.domains in (None, workload.replicas):
                    pods, note = workload.replicas + 1, constraint.domains is None
                    message = f"a rollout with maxUnavailable 0 hangs unless {pods} pods fit at once: {constraint}"
                    fix = "set spec.strategy.rollingUpdate.maxUnavailable to 1, or spec.strategy.type to Recreate"
                    yield Diagnostic(workload, FRAGILE if note else BLOCKED, constraint.field, message, fix, note)


RULE = Rule("rollout-needs-free-domain", scope=RELEASE, check=check)
