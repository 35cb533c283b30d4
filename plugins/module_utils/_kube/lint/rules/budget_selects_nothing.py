# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A PodDisruptionBudget that matches no pod."""

from __future__ import annotations

from ...api.findings import DEAD
from ...scheduling.cluster.terms import pod_selector
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.selectors import covered_namespaces, selected_workloads
from ..support.unmatched import Search, unmatched


def check(context: CheckContext) -> Diagnostics:
    fix = "set spec.selector to labels of the pod template"
    budgets = context.of_kind("PodDisruptionBudget")
    used = selected_workloads(context, ((each.namespace, pod_selector(each.spec.get("selector"))) for each in budgets))
    covered = covered_namespaces(context, used)
    for budget in budgets:
        if budget.spec.get("minAvailable") in (0, "0%") or budget.spec.get("maxUnavailable") == "100%":
            continue  # It is turned off on purpose.
        # Neither branch applies to a malformed spec or selector, which validation reports.
        spec, selector = budget.value.get("spec") or {}, pod_selector(budget.spec.get("selector"))
        if isinstance(spec, dict) and spec.get("selector") is None:
            yield Diagnostic(budget, DEAD, "spec.selector", "the budget has no selector, so it protects nothing", fix)
        elif selector is not None and not context.matches_any_pod(budget.namespace, selector):
            effect = "the budget protects nothing"
            message, is_mistake, move = unmatched(context, budget.namespace, selector, effect, Search(used, budget))
            is_harmless = budget.namespace in covered or context.may_match_later(budget.namespace, selector)
            yield Diagnostic(budget, DEAD, "spec.selector", message, move or fix, note=is_harmless and not is_mistake)


RULE = Rule("budget-selects-nothing", scope=RELEASE, check=check)
