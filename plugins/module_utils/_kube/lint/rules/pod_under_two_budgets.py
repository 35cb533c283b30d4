# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod that several PodDisruptionBudgets select (Kubernetes pkg/registry/core/pod/storage/eviction.go)."""

from __future__ import annotations

from ...api.findings import BLOCKED
from ...api.objects import mapping
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    budgets: dict[Workload, list[str]] = {}
    for (namespace, name), budget in context.after_apply("PodDisruptionBudget", "policy").items():
        for workload in context.select(namespace, pod_selector(mapping(budget.get("spec")).get("selector"))):
            budgets.setdefault(workload, []).append(name)
    for workload, names in budgets.items():
        if len(names) > 1 and workload.replicas != 0:
            overlap = f"PodDisruptionBudgets {' and '.join(sorted(names))} select the same pods"
            message = f"{overlap}, so every eviction fails and node drains hang"
            yield Diagnostic(workload, BLOCKED, "", message, "keep one budget, or make the selectors disjoint")


RULE = Rule("pod-under-two-budgets", scope=RELEASE, check=check)
