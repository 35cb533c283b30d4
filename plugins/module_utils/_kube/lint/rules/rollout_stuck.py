# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulated rollout that does not finish."""

from __future__ import annotations

from collections.abc import Sequence

from ...api.edits import Edit, either
from ...api.findings import BLOCKED, FRAGILE
from ...api.objects import field_at
from ...scheduling.simulation.rollouts import BEFORE, RolloutResult
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.applying import stop_before_start
from ..support.rollouts import hanging_rollout

FIXES = {
    "DaemonSet": "free capacity on the node, or set spec.updateStrategy.rollingUpdate.maxSurge to 0",
    "Deployment": "add capacity for one more pod, or raise spec.strategy.rollingUpdate.maxUnavailable",
    "StatefulSet": "add capacity on a node that the pod can use",
}


def check(context: CheckContext) -> Diagnostics:
    yield from _staying_on_dead_nodes(context)
    for key, rollout in context.rollouts.items():
        workload = context.by_key.get(key)
        if workload and rollout.dead_nodes:
            yield _beside_dead_nodes(context, workload, rollout)
        elif workload and rollout.unready_pods:
            # An error would keep the corrected template from being applied, which must come first.
            delete = f"kubectl delete pod -n {workload.namespace} {' '.join(rollout.unready_pods)}"
            fix = f"if this release corrects the cause, apply it and then run: {delete}"
            yield Diagnostic(workload, FRAGILE, "spec.template", f"the rollout does not start: {rollout.message}", fix)
        elif workload and rollout.stuck and not rollout.is_rejected:  # See rollout-exceeds-quota.
            if rollout.stuck == BEFORE:
                problem = f"the workload (replicas: {rollout.desired}) does not fit even before the rollout"
            else:
                limits = f"maxSurge {rollout.limits.surge}, maxUnavailable {rollout.limits.unavailable}"
                problem = f"the rollout hangs after {rollout.updated} of {rollout.desired} pods ({limits})"
            fix = stop_before_start(context, workload.owner) if rollout.attached_claim else FIXES[workload.kind]
            yield hanging_rollout(context, workload, f"{problem}: {rollout.message}", fix)


def _staying_on_dead_nodes(context: CheckContext) -> Diagnostics:
    for key, forecast in context.forecasts.items():
        workload, rollout = context.by_key.get(key), context.rollouts.get(key)
        if workload and forecast.unreachable and not (rollout and rollout.dead_nodes):
            pod, *others = forecast.unreachable
            message = f"its pod {pod.name} stays on the unreachable node {pod.node_name}, which it tolerates forever"
            message += f", like {len(others)} more of its pods" if others else ""
            fix = _node_fix(sorted({each.node_name for each in forecast.unreachable}))
            yield Diagnostic(workload, FRAGILE, workload.field("tolerations"), message, fix)


def _node_fix(nodes: Sequence[str]) -> str:
    return f"first repair the node, or make sure that it is off, and then run: kubectl delete node {' '.join(nodes)}"


def _beside_dead_nodes(context: CheckContext, workload: Workload, rollout: RolloutResult) -> Diagnostic:
    fix = _node_fix(rollout.dead_nodes)
    if workload.kind == "DaemonSet":
        field, count = "spec.updateStrategy.rollingUpdate.maxUnavailable", len(rollout.dead_nodes) + 1
        budget = Edit(f"set {field} to {count} while they are down", {field: count})
        message = f"the rollout does not start: maxUnavailable is {rollout.limits.unavailable}, and {rollout.message}"
        return Diagnostic(
            workload, BLOCKED, "spec.template", message, either("repair or remove the unreachable nodes", budget)
        )
    updates = context.updates
    if updates.changes_nothing(workload.ref) or (
        workload.kind == "Deployment" and updates.looks_unchanged(workload.ref)
    ):
        message = f"this release starts no rollout, but the workload lacks a pod: {rollout.message}"
        return Diagnostic(workload, FRAGILE, "spec.template", message, fix)
    problem = "the rollout waits for good"
    if field_at(workload.owner.value, "spec.strategy.type") == "Recreate":
        problem = "with Recreate, the controller stops all other pods, and then waits for good"
    return Diagnostic(workload, BLOCKED, "spec.template", f"{problem}: {rollout.message}", fix)


RULE = Rule("rollout-stuck", scope=RELEASE, check=check)
