# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A toleration that matches every taint."""

from __future__ import annotations

from ...api.findings import FRAGILE, STYLE
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule

CRITICAL = ("system-cluster-critical", "system-node-critical")  # Such pods often start before any node is ready.


def check(context: CheckContext) -> Diagnostics:
    for workload in context.decoded_with("tolerations"):
        if workload.kind == "DaemonSet":  # The pod belongs to its node.
            continue
        is_system = workload.namespace == "kube-system" and workload.spec.get("hostNetwork")  # a cloud controller
        certainty = STYLE if is_system or workload.spec.get("priorityClassName") in CRITICAL else FRAGILE
        for path, toleration in workload.indexed("tolerations"):
            if toleration.get("operator") == "Exists" and not toleration.get("key") and not toleration.get("effect"):
                message = "the pod tolerates every taint, so it can land and stay on cordoned or unhealthy nodes"
                yield Diagnostic(workload, certainty, path, message, "tolerate specific taints", value=dict(toleration))


RULE = Rule("tolerates-everything", scope=OBJECT, check=check, group=TRAP)
