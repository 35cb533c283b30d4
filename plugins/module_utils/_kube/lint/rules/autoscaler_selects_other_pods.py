# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An autoscaler whose target also selects the pods of another workload.

The controller takes the metrics of all pods that match the selector, whoever owns them (Kubernetes
pkg/controller/podautoscaler/replica_calculator.go GetResourceReplicas, 1.28 - 1.38).
"""

from __future__ import annotations

from ...api.findings import FRAGILE
from ...api.objects import mappings
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.autoscalers import autoscalers_by_target
from ..support.messages import first_and_more

FIX = "change the labels of the other pods; a selector can change only if you recreate its workload"


def check(context: CheckContext) -> Diagnostics:
    by_target = autoscalers_by_target(context)
    for target, autoscaler in by_target.items():
        types = [metric.get("type") for metric in mappings(autoscaler.obj.spec.get("metrics"))]
        workload = context.by_key.get(target)
        if workload is None or (types and all(each in ("External", "Object") for each in types)):
            continue
        selected = context.select(workload.namespace, pod_selector(workload.owner.spec.get("selector")) or None)
        # target-under-two-autoscalers reports those that have their own.
        if others := [each for each in selected if each.key not in by_target and each.replicas != 0]:
            cause = f"{workload} also selects the pods of another workload, {first_and_more(others)}"
            message = f"{cause}, so the autoscaler counts their usage, and fails if they lack the metric or its request"
            is_brief = all(each.is_job or each.ref.is_pod for each in others)
            yield Diagnostic(autoscaler.obj, FRAGILE, "spec.scaleTargetRef", message, FIX, note=is_brief)


RULE = Rule("autoscaler-selects-other-pods", scope=RELEASE, check=check)
