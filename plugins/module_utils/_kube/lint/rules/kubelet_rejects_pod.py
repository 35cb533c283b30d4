# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pod that the scheduler may bind to a node whose kubelet rejects it."""

from __future__ import annotations

from dataclasses import replace

from ...api.findings import BLOCKED, FRAGILE, IMPOSSIBLE
from ...kubelet.admission import OS_LABEL, Kubelet
from ...scheduling.cluster.cache import Cluster
from ...scheduling.cluster.node_set import node_names
from ...scheduling.framework import CycleState, Profile
from ...scheduling.results.replicas import with_daemon_tolerations
from ...scheduling.results.startup import kubelet_rejections
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads:
        if context.cluster:
            yield from _check_nodes(context, context.cluster, workload)
        elif "os" in workload.spec or OS_LABEL in workload.labels:
            yield from _check_selector(context, workload)


def _check_nodes(context: CheckContext, cluster: Cluster, workload: Workload) -> Diagnostics:
    if not kubelet_rejections(CycleState(workload.pod_info, cluster, Profile())):  # Admission is the expensive part.
        return
    spec = context.admitted_spec(workload)
    pod = replace(workload.pod_info, spec=with_daemon_tolerations(spec) if workload.kind == "DaemonSet" else spec)
    cycle = CycleState(pod, cluster, Profile())
    eligible = cluster.with_names([pod.node_name]) if pod.node_name else cycle.selected_nodes & ~cycle.untolerated_nodes
    for rejection, nodes in kubelet_rejections(cycle).items():
        if names := node_names(nodes & eligible, cluster.names):
            on_some_nodes = BLOCKED if workload.kind == "DaemonSet" else FRAGILE
            certainty = on_some_nodes if eligible & ~nodes else IMPOSSIBLE
            message = f"the pod can be bound to {first_and_more(names)}, where the kubelet rejects it: {rejection}"
            yield Diagnostic(workload, certainty, workload.field(rejection.field), message, rejection.fix)


def _check_selector(context: CheckContext, workload: Workload) -> Diagnostics:
    """Without nodes, check the selected operating system, or Linux if the pod can run anywhere."""
    selected = workload.pod_info.node_selector.get(OS_LABEL)
    if selected or not any(map(workload.spec.get, ("affinity", "nodeName", "nodeSelector", "runtimeClassName"))):
        kubelet = Kubelet(selected or "linux")
        if rejection := kubelet.rejection(workload.spec, workload.labels, context.gates):
            message = f"the pod can be bound to a {kubelet.os} node, where the kubelet rejects it: {rejection}"
            certainty = IMPOSSIBLE if selected else FRAGILE
            yield Diagnostic(workload, certainty, workload.field(rejection.field), message, rejection.fix)


RULE = Rule("kubelet-rejects-pod", scope=RELEASE, check=check)
