# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rollout whose first surge pod exceeds a ResourceQuota (Kubernetes pkg/controller/deployment/rolling.go)."""

from __future__ import annotations

from ...api.findings import BLOCKED
from ...api.quantity import ZERO
from ...scheduling.simulation.rollout_limits import deployment_limits
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.quotas import PodEvaluator, multiply, quotas


def check(context: CheckContext) -> Diagnostics:
    pods = PodEvaluator(context)
    for quota in quotas(context):
        usages, totals = list(pods.usages(quota)), dict(pods.used_by_others(quota))
        for usage in usages:
            for resource, amount in () if usage.workload.is_job else usage.per_pod.items():
                totals[resource] = totals.get(resource, ZERO) + multiply(amount, usage.min_pods)
        for workload, per_pod, min_pods, _max_pods, _autoscaler in usages:
            if workload.kind != "Deployment" or not min_pods or deployment_limits(workload.ref).unavailable:
                continue
            for resource, amount in per_pod.items():
                # quota-exceeded reports totals that are too high even without a rollout.
                if totals[resource] <= quota.hard[resource] < (peak := totals[resource] + amount):
                    cause = f"{quota.describe(resource)}, but a surge pod brings the total to {peak}"
                    message = f"a rollout with maxUnavailable 0 hangs: {cause}"
                    fix = "raise the quota by one pod, or set spec.strategy.rollingUpdate.maxUnavailable to 1"
                    yield Diagnostic(workload, BLOCKED, "spec.strategy", message, fix)
                    break


RULE = Rule("rollout-exceeds-quota", scope=RELEASE, check=check)
