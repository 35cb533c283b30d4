# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A nodeName that fails or overrides the pod's node selection (Kubernetes pkg/kubelet/lifecycle/predicate.go)."""

from __future__ import annotations

from ...api.edits import REMOVE, Edit, either
from ...api.findings import BLOCKED, IMPOSSIBLE, STYLE
from ...api.objects import HOSTNAME
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.domains import selected_nodes


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads_with("nodeName"):
        pod, cluster, field = workload.pod_info, context.cluster, workload.field("nodeName")
        if not (name := pod.node_name):
            continue
        selection = dict.fromkeys(map(workload.field, ("nodeSelector", "affinity.nodeAffinity")), REMOVE)
        fix = either(
            Edit("remove nodeName and let the scheduler choose", {field: REMOVE}),
            Edit("remove the nodeSelector and node affinity", selection),
        )
        if cluster is not None:
            if name not in cluster.number:
                message = f"node {name} does not exist, so the pod stays Pending until it is deleted"
                fix = either("correct nodeName", Edit("remove it", {field: REMOVE}))
                yield Diagnostic(workload, BLOCKED, field, message, fix)
            elif not selected_nodes(cluster, workload) >> cluster.number[name] & 1:
                message = f"node {name} does not match the nodeSelector or affinity, so its kubelet rejects the pod"
                yield Diagnostic(workload, IMPOSSIBLE, field, message, fix)
        elif (selected := pod.node_selector.get(HOSTNAME, name)) != name:
            message = f"nodeName is {name}, but nodeSelector requires {selected}, so the kubelet rejects the pod"
            yield Diagnostic(workload, IMPOSSIBLE, field, message, fix)
        elif pod.node_selector or pod.required_nodes is not None:
            message = f"the pod is bound to {name}, so its nodeSelector or affinity can only make the kubelet reject it"
            yield Diagnostic(workload, STYLE, field, message, fix)


RULE = Rule("node-name-beside-selection", scope=RELEASE, check=check)
