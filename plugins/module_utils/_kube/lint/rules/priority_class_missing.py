# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod whose PriorityClass does not exist (Kubernetes plugin/pkg/admission/priority, 1.28 - 1.38)."""

from __future__ import annotations

from ...api.findings import IMPOSSIBLE
from ...api.objects import text
from ...scheduling.results.admission import BUILT_IN_PRIORITIES
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import not_found
from ..support.rollouts import rejected_pods


def check(context: CheckContext) -> Diagnostics:
    kind, certain = "PriorityClass", context.is_complete("PriorityClass")
    for workload in context.workloads:
        name = text(workload.spec.get("priorityClassName"))
        if name and name not in BUILT_IN_PRIORITIES and not context.exists(kind, "", name, "scheduling.k8s.io"):
            message = f"{not_found(kind, '', name, certain)}; without it, the API server rejects the pods"
            fix = "add the PriorityClass, or correct priorityClassName"
            yield rejected_pods(
                context,
                Diagnostic(workload, IMPOSSIBLE, workload.field("priorityClassName"), message, fix, note=not certain),
            )


RULE = Rule("priority-class-missing", scope=RELEASE, check=check)
