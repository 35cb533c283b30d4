# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A toleration that matches no taint of any node. This is always a note, because such a node may join later."""

from __future__ import annotations

from ...api.edits import REMOVE, edit
from ...api.findings import DEAD
from ...scheduling.results.details import format_taint
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule

# Prefixes of taints that follow node conditions, that kubeadm sets, or that are a convention.
WELL_KNOWN = (
    "CriticalAddonsOnly",
    "node-role.kubernetes.io/",
    "node.cloudprovider.kubernetes.io/",
    "node.kubernetes.io/",
)


def check(context: CheckContext) -> Diagnostics:
    if context.cluster is None:
        return
    taints = dict.fromkeys(taint for taints in context.cluster.tainted for taint in taints)
    comparisons = context.gates.enabled("TaintTolerationComparisonOperators")
    for workload in context.workloads_with("tolerations"):
        for index, toleration in enumerate(workload.pod_info.tolerations):
            is_custom = toleration.key and not toleration.key.startswith(WELL_KNOWN)
            if is_custom and not any(toleration.tolerates(taint, comparisons) for taint in taints):
                field, message = workload.field(f"tolerations[{index}]"), "the toleration matches no taint of any node"
                if similar := next((taint for taint in taints if taint.key == toleration.key), None):
                    message += f"; a node has {format_taint(similar)}"
                fix = edit("correct or remove the toleration", field, REMOVE)
                yield Diagnostic(workload, DEAD, field, message, fix, note=True)


RULE = Rule("toleration-without-taint", scope=RELEASE, check=check)
