# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manifests that together exceed a ResourceQuota. Each resource is reported at the object that crosses the limit."""

from __future__ import annotations

from ...api.findings import BLOCKED, FRAGILE, STYLE
from ...api.quantity import ZERO, Quantity
from ...scheduling.cluster.updates import runs_apart, runs_before_update
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.quota_objects import ObjectUsage, object_usages
from ..support.quotas import PodEvaluator, Quota, WorkloadUsage, multiply, quotas
from ..support.rollouts import rejected_pods

FIX = "raise the quota, or run fewer or smaller pods in the namespace"


def check(context: CheckContext) -> Diagnostics:
    pods, all_quotas = PodEvaluator(context), list(quotas(context))
    objects = object_usages(context, pods, (quota.namespace for quota in all_quotas))
    for quota in all_quotas:
        yield from _check_pods(context, pods, quota)
        if not quota.scopes:
            yield from _check_objects(quota, objects[quota.namespace])


def _check_pods(context: CheckContext, pods: PodEvaluator, quota: Quota) -> Diagnostics:
    usages, used = list(pods.usages(quota)), pods.used_by_others(quota)
    running = {each.workload for each in usages if context.updates.old_pods(each.workload.ref)}
    kept = {each for each in running if context.updates.keeps_pods(each.ref)}
    usages = sorted(usages, key=lambda each: (each.workload not in kept, each.workload not in running))
    totals, exceeded = dict(used), set()
    crossings: dict[str, Diagnostic] = {}  # The first workload that needs new pods replaces one that does not.
    for usage in usages:
        workload = usage.workload
        for resource, added in pods.settled(quota, usage).items() if usage.min_pods and not workload.is_job else ():
            total = totals[resource] = totals.get(resource, ZERO) + added
            if total > quota.hard[resource] and resource not in exceeded:
                message = _message(quota, resource, str(workload), added, total, used.get(resource, ZERO))
                crossings[resource] = Diagnostic(workload, BLOCKED, workload.field("containers"), message, FIX)
                if workload not in kept:
                    exceeded.add(resource)
    yield from (rejected_pods(context, each) for each in crossings.values())
    for usage in usages:
        for resource in usage.per_pod:
            if resource not in (exceeded if usage.workload.is_job else crossings):
                baseline = totals.get(resource, ZERO)
                if usage.workload.is_job and runs_apart(usage.workload.owner.value):
                    baseline = used.get(resource, ZERO) + _old_usage(context, quota, resource, usage, usages)
                elif context.updates.holds_pods(usage.workload.ref):
                    added = multiply(usage.per_pod[resource], usage.min_pods)
                    baseline += added - pods.settled(quota, usage).get(resource, ZERO)
                    if baseline > quota.hard[resource]:
                        message = _message(quota, resource, str(usage.workload), added, baseline, baseline - added)
                        field = usage.workload.field("containers")
                        yield rejected_pods(context, Diagnostic(usage.workload, BLOCKED, field, message, FIX))
                        continue
                yield from _check_peak(context, quota, resource, usage, baseline)


def _old_usage(
    context: CheckContext, quota: Quota, resource: str, hook: WorkloadUsage, usages: list[WorkloadUsage]
) -> Quantity:
    """Return what the old pods of the release use while a hook runs."""
    if not runs_before_update(hook.workload.owner.value):
        return ZERO
    pods = (pod for each in usages if not each.workload.is_job for pod in context.updates.old_pods(each.workload.ref))
    return sum((each.get(resource, ZERO) for each in PodEvaluator(context).usage_of_pods(quota, pods)), ZERO)


def _check_peak(
    context: CheckContext, quota: Quota, resource: str, usage: WorkloadUsage, baseline: Quantity
) -> Diagnostics:
    """Check the usage while a Job runs, or while an autoscaler is at its maximum."""
    workload, per_pod, min_pods, max_pods, autoscaler = usage
    amount, hard, field = per_pod[resource], quota.hard[resource], workload.field("containers")
    if workload.is_job and min_pods and baseline + multiply(amount, min_pods) > hard:
        cause = f"{quota.describe(resource)} and other workloads use {baseline}"
        if baseline + amount > hard:
            yield rejected_pods(
                context, Diagnostic(workload, BLOCKED, field, f"{cause}, but one pod of {workload} needs {amount}", FIX)
            )
        else:
            message = f"{cause}, so {workload} cannot run {min_pods} pods in parallel"
            yield Diagnostic(workload, STYLE, field, message, "raise the quota, or lower parallelism")
    elif autoscaler and (peak := baseline + multiply(amount, max_pods - min_pods)) > hard:
        message = f"{quota.describe(resource)}, but scaling {workload} to {max_pods} pods brings the total to {peak}"
        yield Diagnostic(autoscaler.obj, FRAGILE, "spec.maxReplicas", message, "lower maxReplicas, or raise the quota")


def _check_objects(quota: Quota, usages: list[ObjectUsage]) -> Diagnostics:
    for resource, hard in quota.hard.items():
        counted = [usage for usage in usages if resource in usage.amounts and resource != "count/pods"]
        total = used = ZERO
        # status.used counts only if it is known which objects it already includes.
        if all(usage.added is not None for usage in counted):
            total = used = quota.used.get(resource, ZERO)
            counted = [
                usage._replace(amounts=usage.added) for usage in counted if usage.added and usage.added[resource]
            ]
        for obj, amounts, _added in counted:
            total += amounts[resource]
            if total > hard:
                message = _message(quota, resource, str(obj), amounts[resource], total, used)
                yield Diagnostic(obj, BLOCKED, "", message, "raise the quota, or remove objects from the namespace")
                break


def _message(quota: Quota, resource: str, name: str, added: Quantity, total: Quantity, used: Quantity) -> str:
    in_use = f" ({used} already in use)" if used else ""
    return f"{quota.describe(resource)}{in_use}, but {name} adds {added} for a total of {total}"


RULE = Rule("quota-exceeded", scope=RELEASE, check=check)
