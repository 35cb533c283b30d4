# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rollout whose first surge pod finds no free node or zone (Kubernetes pkg/controller/{daemon,deployment})."""

from __future__ import annotations

from ...api.edits import either
from ...api.findings import BLOCKED, FRAGILE
from ...scheduling.simulation.rollout_limits import (
    NO_DAEMON_SURGE,
    allow_unavailable,
    daemon_set_limits,
    deployment_limits,
)
from ...scheduling.simulation.rollouts import rolls_out
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.domains import one_per_domain
from ..support.rollouts import rollout_without_room


def check(context: CheckContext) -> Diagnostics:
    for workload in (each for each in context.workloads if rolls_out(each.ref)):
        if workload.kind == "DaemonSet" and daemon_set_limits(workload.ref, 1).surge:
            yield from _check_daemon_set(context, workload)
        elif workload.kind == "Deployment" and workload.key not in context.rollouts:  # Otherwise see rollout-stuck.
            yield from _check_deployment(context, workload)


def _check_daemon_set(context: CheckContext, workload: Workload) -> Diagnostics:
    if constraint := next((each for each in one_per_domain(context, workload) if each.across_revisions), None):
        cause = f"with maxSurge, the new pod must start beside the old one, but {constraint._replace(domains=None)}"
        field, fix = "spec.updateStrategy.rollingUpdate.maxSurge", either(NO_DAEMON_SURGE)
        yield Diagnostic(workload, BLOCKED, field, f"every rollout hangs: {cause}", fix)


def _check_deployment(context: CheckContext, workload: Workload) -> Diagnostics:
    if deployment_limits(workload.ref).unavailable:
        return
    for constraint in one_per_domain(context, workload):
        if constraint.across_revisions and constraint.domains in (None, workload.replicas):
            pods, note = (workload.replicas or 0) + 1, constraint.domains is None
            message = f"a rollout with maxUnavailable 0 hangs unless {pods} pods fit at once: {constraint}"
            fix = either(allow_unavailable(1))
            diagnostic = Diagnostic(workload, FRAGILE if note else BLOCKED, constraint.field, message, fix, note)
            yield rollout_without_room(context, diagnostic) if context.cluster and not note else diagnostic


RULE = Rule("rollout-needs-free-domain", scope=RELEASE, check=check)
