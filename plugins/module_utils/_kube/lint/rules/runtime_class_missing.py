# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod whose RuntimeClass does not exist (Kubernetes plugin/pkg/admission/runtimeclass, 1.28 - 1.38)."""

from __future__ import annotations

from ...api.findings import IMPOSSIBLE
from ...api.objects import text
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import not_found
from ..support.rollouts import rejected_pods


def check(context: CheckContext) -> Diagnostics:
    kind, certain = "RuntimeClass", context.is_complete("RuntimeClass")
    for workload in context.workloads:
        if (name := text(workload.spec.get("runtimeClassName"))) and not context.exists(kind, "", name, "node.k8s.io"):
            message = f"{not_found(kind, '', name, certain)}; without it, the API server rejects the pods"
            fix = "add the RuntimeClass, or correct runtimeClassName"
            yield rejected_pods(
                context,
                Diagnostic(workload, IMPOSSIBLE, workload.field("runtimeClassName"), message, fix, note=not certain),
            )


RULE = Rule("runtime-class-missing", scope=RELEASE, check=check)
