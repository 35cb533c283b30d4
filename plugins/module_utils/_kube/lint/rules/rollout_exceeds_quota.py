# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rollout whose old and new pods exceed a ResourceQuota (Kubernetes pkg/controller/deployment/rolling.go).

The simulation decides about a workload that runs in the cluster. The arithmetic here is for the others.
"""

from __future__ import annotations

from collections.abc import Mapping

from ...api.quantity import ZERO, Quantity, multiply
from ...resources.quota_usage import Quota
from ...scheduling.simulation.rollout_limits import daemon_set_limits, deployment_limits
from ...scheduling.simulation.rollouts import rolls_out
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostics, Rule
from ..support.quotas import PodEvaluator, WorkloadUsage, quotas
from ..support.rollouts import hanging_rollout, quota_fix, rollout_without_room


def check(context: CheckContext) -> Diagnostics:
    yield from _simulated(context)
    pods = PodEvaluator(context)
    for quota in quotas(context):
        usages, totals = list(pods.usages(quota)), dict(pods.used_by_others(quota))
        for usage in usages:
            if usage.workload.is_job:
                continue
            for resource, amount in pods.settled(quota, usage).items():
                totals[resource] = totals.get(resource, ZERO) + amount
        # quota-exceeded reports totals that are too high even without a rollout.
        for usage in usages:
            if all(totals.get(resource, ZERO) <= quota.hard[resource] for resource in usage.per_pod):
                yield from _check_rollout(context, pods, quota, usage, totals)


def _is_simulated(context: CheckContext, workload: Workload) -> bool:
    return workload.key in context.forecasts and context.updates.needs_all_pods(workload.ref)


def _simulated(context: CheckContext) -> Diagnostics:
    """Report the next rollout of the workloads that stay as they are. The gate reports those of this release.

    A later rollout that starts, and then outgrows the quota with today's defaults, is left to its own release.
    """
    for key, rollout in context.rollouts.items():
        workload = context.by_key.get(key)
        if not (workload and rollout.is_rejected and _is_simulated(context, workload)):
            continue
        if not (rollout.updated and context.updates.looks_unchanged(workload.ref)):
            message = f"a rollout with maxUnavailable {rollout.limits.unavailable} hangs: {rollout.message}"
            yield hanging_rollout(context, workload, message, quota_fix(workload.kind, rollout.limits))


def _check_rollout(
    context: CheckContext, pods: PodEvaluator, quota: Quota, usage: WorkloadUsage, totals: Mapping[str, Quantity]
) -> Diagnostics:
    workload, per_pod, desired, _max_pods, _autoscaler = usage
    if not desired or not rolls_out(workload.ref) or workload.kind == "StatefulSet" or _is_simulated(context, workload):
        return
    if workload.kind == "Deployment":
        limits = deployment_limits(workload.ref)
        unavailable = limits.unavailable
    else:
        limits = daemon_set_limits(workload.ref, desired)
        unavailable = 0 if limits.surge else desired
    running = context.updates.old_pods(workload.ref)
    old = list(pods.usage_of_pods(quota, running)) if running else [per_pod]
    available = desired - unavailable
    kept = min(len(running) or desired, available)
    if not old or kept <= 0:
        return
    for resource, amount in per_pod.items():
        old_amount = min(each.get(resource, ZERO) for each in old)
        # One more pod than must be available has to fit. The sum is largest with the most or the fewest old pods.
        own = max(multiply(old_amount, count) + multiply(amount, available + 1 - count) for count in (1, kept))
        if (peak := totals[resource] - multiply(amount, desired) + own) > quota.hard[resource]:
            cause = f"{quota.describe(resource)}, but a surge pod brings the total to {peak}"
            message = f"a rollout with maxUnavailable {unavailable} hangs: {cause}"
            fix = quota_fix(workload.kind, limits)
            yield rollout_without_room(context, hanging_rollout(context, workload, message, fix))
            return


RULE = Rule("rollout-exceeds-quota", scope=RELEASE, check=check)
