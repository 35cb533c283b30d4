# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host port of a pod that does not use the host network."""

from __future__ import annotations

from ...api.findings import FRAGILE
from ..framework.context import CheckContext
from ..framework.objects import indexed
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for workload in context.decoded_workloads:
        for container_path, container in workload.containers:
            for path, port in indexed(container, "ports", container_path):
                if port.get("hostPort") and not workload.spec.get("hostNetwork"):
                    message = "only one pod per node can use this port, so each replica and surge pod needs a node"
                    yield Diagnostic(workload, FRAGILE, f"{path}.hostPort", message, value=port["hostPort"])


RULE = Rule("host-port", scope=OBJECT, check=check, group=TRAP)
