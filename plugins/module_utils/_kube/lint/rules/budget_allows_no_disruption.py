# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A PodDisruptionBudget that allows no eviction even if all pods are healthy."""

from __future__ import annotations

from ...api.findings import FRAGILE
from ...scheduling.cluster.terms import pod_selector
from ...scheduling.simulation.rollout_limits import scaled_value
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.autoscalers import SCALABLE_KINDS, autoscalers_by_target, custom_scale_targets, replica_range
from ..support.messages import plural


def check(context: CheckContext) -> Diagnostics:
    autoscalers, custom_scaled = autoscalers_by_target(context), custom_scale_targets(context)
    for budget in context.of_kind("PodDisruptionBudget", "policy"):
        field = "minAvailable" if budget.spec.get("maxUnavailable") is None else "maxUnavailable"
        workloads = context.select(budget.namespace, pod_selector(budget.spec.get("selector")))
        if field not in budget.spec or not workloads or any(each.kind not in SCALABLE_KINDS for each in workloads):
            continue
        value = budget.spec[field]
        minimum, maximum = map(sum, zip(*(replica_range(each, autoscalers.get(each.key)) for each in workloads)))
        if maximum and not _allows_eviction(field, value, minimum or maximum):
            unknown_maximum = any((each.namespace, each.name) in custom_scaled for each in workloads)
            temporary = unknown_maximum or _allows_eviction(field, value, maximum)
            pods = f"{plural(minimum if temporary else maximum, 'pod')} of {' and '.join(map(str, workloads))}"
            until = " until the workload scales up" if temporary else ""
            message = f"{field} {value} allows no eviction with {pods}, so node drains hang{until}"
            fix = "use maxUnavailable: 1, or add a replica"
            yield Diagnostic(budget, FRAGILE, f"spec.{field}", message, fix, note=temporary)


def _allows_eviction(field: str, value: object, pods: int) -> bool:
    # Percentages round up in both fields (Kubernetes pkg/controller/disruption getExpectedPodCount, 1.28 - 1.37).
    count = scaled_value(pods, value, up=True)
    return min(count, pods) > 0 if field == "maxUnavailable" else count < pods


RULE = Rule("budget-allows-no-disruption", scope=RELEASE, check=check)
