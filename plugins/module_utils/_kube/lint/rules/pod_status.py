# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the status of an exported pod records: an eviction, an OOM kill, or a container that does not run."""

from __future__ import annotations

from ...api.exports import is_exported
from ...api.findings import FRAGILE
from ...kubelet.statuses import RESTARTED, explain_status
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule

ASK = "ask the cluster with kubectl gate why"


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads:
        if workload.ref.is_pod and is_exported(workload.owner.value):
            for explanation in explain_status(workload.owner.value, context.gates):
                if explanation.state == RESTARTED:  # Without the time of the export, it may be long over.
                    continue
                details = (detail.removesuffix(".") for detail in explanation.details)
                message = ". ".join([f"{explanation.state}: {explanation.summary}", *details])
                yield Diagnostic(workload.owner, FRAGILE, "status", message, explanation.fix or ASK)


RULE = Rule("pod-status", scope=RELEASE, check=check)
