# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manifests that together exceed a ResourceQuota. Each resource is reported at the object that crosses the limit."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple, Optional

from ...api.findings import BLOCKED, FRAGILE, STYLE
from ...api.quantity import ZERO, Quantity, multiply
from ...resources.quota_usage import Quota, parse_quota
from ...scheduling.cluster.updates import runs_apart, runs_before_update
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.quota_objects import ObjectUsage, object_usages
from ..support.quotas import PodEvaluator, WorkloadUsage, quotas
from ..support.rollouts import rejected_pods

FIX = "raise the quota, or run fewer or smaller pods in the namespace"


class _Sums(NamedTuple):
    """What the pods of a namespace use after the release, by resource."""

    totals: dict[str, Quantity]
    crossings: dict[str, Diagnostic]  # The first workload that needs new pods replaces one that does not.
    exceeded: set[str]  # the resources for which a new pod is rejected


def check(context: CheckContext) -> Diagnostics:
    pods, all_quotas = PodEvaluator(context), list(quotas(context))
    objects = object_usages(context, pods, (quota.namespace for quota in all_quotas))
    for quota in all_quotas:
        yield from _check_pods(context, pods, quota)
        if not quota.scopes:
            yield from _check_objects(quota, objects[quota.namespace])


def _check_pods(context: CheckContext, pods: PodEvaluator, quota: Quota) -> Diagnostics:
    """Check the pods that keep running after the release, and then the peak of each workload on top of them."""
    usages, used = list(pods.usages(quota)), pods.used_by_others(quota)
    running = {usage.workload for usage in usages if context.updates.old_pods(usage.workload.ref)}
    kept = {workload for workload in running if context.updates.keeps_pods(workload.ref)}
    # The pods that already run have their share, so the workloads that need new ones come last.
    usages.sort(key=lambda usage: (usage.workload not in kept, usage.workload not in running))
    totals, crossings, exceeded = _add_up(pods, quota, usages, used, kept)
    for crossing in crossings.values():
        yield rejected_pods(context, crossing)

    for usage in usages:
        workload = usage.workload
        reported = exceeded if workload.is_job else crossings
        for resource in usage.per_pod:
            if resource in reported:
                continue
            total = totals.get(resource, ZERO)
            if short := _check_gang(quota, resource, usage, usages, total):
                yield rejected_pods(context, short)
            elif workload.is_job and runs_apart(workload.owner.value):
                during_hook = used.get(resource, ZERO) + _old_usage(context, quota, resource, usage, usages)
                yield from _check_peak(context, _at_hook(context, quota, workload), resource, usage, during_hook)
            elif context.updates.holds_pods(workload.ref):
                held = pods.settled(quota, usage).get(resource, ZERO)
                yield from _check_replacement(context, quota, resource, usage, total, held)
            else:
                yield from _check_peak(context, quota, resource, usage, total)


def _add_up(
    pods: PodEvaluator, quota: Quota, usages: list[WorkloadUsage], used: Mapping[str, Quantity], kept: set[Workload]
) -> _Sums:
    """Add the workloads, except Jobs, to what others have `used`. Those that are `kept` need no new pod."""
    sums = _Sums(dict(used), {}, set())
    for usage in usages:
        workload = usage.workload
        if workload.is_job or not usage.min_pods:
            continue
        for resource, added in pods.settled(quota, usage).items():
            total = sums.totals.get(resource, ZERO) + added
            sums.totals[resource] = total
            if total > quota.hard[resource] and resource not in sums.exceeded:
                message = _message(quota, resource, str(workload), added, total, used.get(resource, ZERO))
                sums.crossings[resource] = Diagnostic(workload, BLOCKED, workload.field("containers"), message, FIX)
                if workload not in kept:
                    sums.exceeded.add(resource)
    return sums


def _check_replacement(
    context: CheckContext, quota: Quota, resource: str, usage: WorkloadUsage, total: Quantity, held: Quantity
) -> Diagnostics:
    """Check the usage once new pods have replaced the old ones, whose amount `held` is part of `total`."""
    workload, added = usage.workload, multiply(usage.per_pod[resource], usage.min_pods)
    total += added - held
    if total > quota.hard[resource]:
        message = _message(quota, resource, str(workload), added, total, total - added)
        yield rejected_pods(context, Diagnostic(workload, BLOCKED, workload.field("containers"), message, FIX))
    else:
        yield from _check_peak(context, quota, resource, usage, total)


def _at_hook(context: CheckContext, quota: Quota, hook: Workload) -> Quota:
    """A hook before an update meets the limits of the cluster, unless the new quota is such a hook, too."""
    key = quota.namespace, quota.name
    stored, applied = context.existing("ResourceQuota").get(key), context.after_apply("ResourceQuota")[key]
    if not stored or runs_before_update(applied) or not runs_before_update(hook.owner.value):
        return quota
    return quota._replace(hard={**quota.hard, **parse_quota(*key, stored).hard})


def _old_usage(
    context: CheckContext, quota: Quota, resource: str, hook: WorkloadUsage, usages: list[WorkloadUsage]
) -> Quantity:
    """Return what the old pods of the release use while a hook runs."""
    if not runs_before_update(hook.workload.owner.value):
        return ZERO
    pods = (pod for each in usages if not each.workload.is_job for pod in context.updates.old_pods(each.workload.ref))
    return sum((each.get(resource, ZERO) for each in PodEvaluator(context).usage_of_pods(quota, pods)), ZERO)


def _check_gang(
    quota: Quota, resource: str, usage: WorkloadUsage, usages: list[WorkloadUsage], baseline: Quantity
) -> Optional[Diagnostic]:
    """The pods of an operator's job cannot take turns. Its largest template gets the finding."""
    workload, hard = usage.workload, quota.hard[resource]
    if not (workload.is_job and workload.ref.role):
        return None
    amounts = {
        each.workload: multiply(each.per_pod[resource], min(role.fewest, each.workload.replicas or 0))
        for each in usages
        if each.workload.owner is workload.owner and resource in each.per_pod
        if (role := each.workload.ref.role) and role.awaits == workload.ref.role.awaits
    }
    needed = sum(amounts.values(), ZERO)
    if baseline + needed <= hard or max(amounts, key=amounts.__getitem__) is not workload:
        return None
    others = f" and other workloads use {baseline}" if baseline else ""
    message = f"{quota.describe(resource)}{others}, but {workload} needs {needed} at once"
    return Diagnostic(workload, BLOCKED if needed > hard else FRAGILE, workload.field("containers"), message, FIX)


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
