# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A PodDisruptionBudget that allows no eviction even if all pods are healthy."""

from __future__ import annotations

from ...._base.text import plural
from ...api.edits import REMOVE, Edit, either
from ...api.findings import FRAGILE
from ...api.objects import mapping
from ...api.operators import ROLLOUT
from ...api.workloads import SCALABLE_KINDS
from ...scheduling.cluster.terms import pod_selector
from ...scheduling.simulation.rollout_limits import scaled_value
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.autoscalers import autoscalers_by_target, custom_scale_targets, replica_range

SCALED = SCALABLE_KINDS | {ROLLOUT}


def check(context: CheckContext) -> Diagnostics:
    autoscalers, custom_scaled = autoscalers_by_target(context), custom_scale_targets(context)
    for (namespace, name), budget in context.after_apply("PodDisruptionBudget", "policy").items():
        spec = mapping(budget.get("spec"))
        field = "minAvailable" if spec.get("maxUnavailable") is None else "maxUnavailable"
        selector = pod_selector(spec.get("selector"))
        workloads = context.select(namespace, selector)
        if field not in spec or not workloads or any(each.kind not in SCALED for each in workloads):
            continue
        if context.select_derived(namespace, selector):
            continue
        value, others = spec[field], len(context.existing_pods.select(namespace, selector))
        minimum, maximum = map(sum, zip(*(replica_range(each, autoscalers.get(each.key)) for each in workloads)))
        if maximum and not _allows_eviction(field, value, (minimum or maximum) + others):
            unknown_maximum = any((each.namespace, each.name) in custom_scaled for each in workloads)
            temporary = unknown_maximum or _allows_eviction(field, value, maximum + others)
            pods = f"{plural(minimum if temporary else maximum, 'pod')} of {' and '.join(map(str, workloads))}"
            until = " until the workload scales up" if temporary else ""
            message = f"{field} {value} allows no eviction with {pods}, so node drains hang{until}"
            budget_fix = "use maxUnavailable: 1" + (" in place of minAvailable" if field == "minAvailable" else "")
            first = workloads[0]
            replica = Edit("add a replica", {"spec.replicas": (first.replicas or 0) + 1}, first.owner.subject)
            if obj := context.by_identity.get(("policy", "PodDisruptionBudget", namespace, name)):
                fix = either(Edit(budget_fix, {"spec.minAvailable": REMOVE, "spec.maxUnavailable": 1}), replica)
                yield Diagnostic(obj, FRAGILE, f"spec.{field}", message, fix, note=temporary)
            else:
                message = f"PodDisruptionBudget {name} of the cluster: {message}"
                yield Diagnostic(first, FRAGILE, "spec.replicas", message, either(budget_fix, replica), note=temporary)


def _allows_eviction(field: str, value: object, pods: int) -> bool:
    # Percentages round up in both fields (Kubernetes pkg/controller/disruption getExpectedPodCount, 1.28 - 1.38).
    count = scaled_value(pods, value, up=True)
    return min(count, pods) > 0 if field == "maxUnavailable" else count < pods


RULE = Rule("budget-allows-no-disruption", scope=RELEASE, check=check)
