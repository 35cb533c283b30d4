# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Job with an ordinary container that always restarts (KEP-5307, ContainerRestartRules, on by default from 1.35)."""

from __future__ import annotations

from ...api.edits import REMOVE, edit
from ...api.findings import BLOCKED
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule

FIX = "if it is a sidecar, move it to initContainers; otherwise remove its restartPolicy"


def check(context: CheckContext) -> Diagnostics:
    if not context.gates.enabled("ContainerRestartRules"):
        return
    for workload in context.workloads:
        if not workload.is_job:
            continue
        for path, container in workload.indexed("containers"):
            if container.get("restartPolicy") == "Always":
                message = f"the Job never completes: container {container.get('name')} restarts whenever it exits"
                field = f"{path}.restartPolicy"
                yield Diagnostic(workload, BLOCKED, field, message, edit(FIX, field, REMOVE))


RULE = Rule("job-never-completes", scope=RELEASE, check=check)
