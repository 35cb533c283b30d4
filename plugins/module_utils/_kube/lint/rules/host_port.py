# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host port outside the host network, in a workload that needs several pods at once."""

from __future__ import annotations

from ...api.edits import REMOVE, Edit, either
from ...api.findings import FRAGILE
from ...scheduling.simulation.rollout_limits import deployment_limits
from ..framework.context import CheckContext
from ..framework.objects import Workload, indexed
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    if context.cluster:  # Scheduling and the rollout rules show whether there are enough nodes.
        return
    for workload in context.decoded_workloads:
        ports = (each for path, container in workload.containers for each in indexed(container, "ports", path))
        used = [(path, port["hostPort"]) for path, port in ports if port.get("hostPort")]
        if used and not workload.spec.get("hostNetwork") and _needs_several_pods(workload):
            path, number = used[0]
            message = "only one pod per node can use this port, so each replica and surge pod needs a node"
            removal = Edit("remove hostPort and use a Service", {f"{each}.hostPort": REMOVE for each, _port in used})
            fix = either(removal, "run the pods as a DaemonSet")
            # Whether this does harm depends on the nodes, which are unknown.
            yield Diagnostic(workload, FRAGILE, f"{path}.hostPort", message, fix, note=True, value=number)


def _needs_several_pods(workload: Workload) -> bool:
    if workload.kind == "Deployment" and workload.replicas == 1:
        return not deployment_limits(workload.ref).unavailable
    return (workload.replicas or 0) > 1


RULE = Rule("host-port", scope=OBJECT, check=check, group=TRAP)
