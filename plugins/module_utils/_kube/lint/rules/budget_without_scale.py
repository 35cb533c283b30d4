# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A PodDisruptionBudget with maxUnavailable or a percentage, over pods without a scalable controller.

Source: Kubernetes pkg/controller/disruption getExpectedPodCount (1.28 - 1.38). Bare pods count as zero replicas.
"""

from __future__ import annotations

from ...api.findings import FRAGILE
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for budget in context.of_kind("PodDisruptionBudget", "policy"):
        field = "minAvailable" if budget.spec.get("maxUnavailable") is None else "maxUnavailable"
        if field == "minAvailable" and not isinstance(budget.spec.get(field), str):
            continue
        selector = pod_selector(budget.spec.get("selector"))
        workloads = [each for each in context.select(budget.namespace, selector) if each.replicas != 0]
        unscalable = [each for each in workloads if each.is_job or each.kind == "DaemonSet"]
        if workloads and (unscalable or all(each.ref.is_pod for each in workloads)):
            cause = f"{(unscalable or workloads)[0]} has no scale subresource"
            ends = all(each.spec.get("restartPolicy") in ("Never", "OnFailure") for each in unscalable or workloads)
            effect = "wait until the pods finish" if ends else "hang"
            message = f"{field} {budget.spec[field]} allows no eviction because {cause}, so node drains {effect}"
            instead = " in place of maxUnavailable" if field == "maxUnavailable" else ""
            fix = f"use minAvailable with an integer{instead}, or remove the budget"
            yield Diagnostic(budget, FRAGILE, f"spec.{field}", message, fix)


RULE = Rule("budget-without-scale", scope=RELEASE, check=check)
