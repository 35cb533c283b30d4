# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A DaemonSet that gets no pod by mistake, or loses its pods. Its controller reports neither with an event."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Optional

from ...._base.text import plural
from ...api.findings import DEAD, FRAGILE
from ...api.objects import NO_EXECUTE, field_at, text
from ...api.selectors import Requirement
from ...scheduling.cluster.cache import Cluster
from ...scheduling.cluster.node import CONTROL_PLANE_KEYS
from ...scheduling.cluster.node_set import first_node, node_count
from ...scheduling.cluster.pod import PodInfo
from ...scheduling.framework import CycleState, Profile
from ...scheduling.results.details import format_taint, untolerated_taints
from ...scheduling.results.replicas import with_daemon_tolerations
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more, misspelled_name

_MARKERS = frozenset(["", "enabled", "true", "yes"])  # These values only say that a node has the label.


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads:
        if workload.kind != "DaemonSet" or not (cluster := context.cluster):
            continue
        answer = context.admitted_pod(workload)  # The controller selects the nodes before admission changes a pod.
        spec = with_daemon_tolerations(answer.stored_spec(workload.spec) if answer else context.running_spec(workload))
        cycle = CycleState(PodInfo(workload.namespace, workload.labels, spec, context.gates), cluster, Profile())
        lost = _lost_nodes(context, workload, cycle)
        if cycle.selected_nodes & ~cycle.untolerated_nodes:
            if lost:
                message = f"the controller deletes the pods on {first_and_more(lost)}, which no longer match"
                yield Diagnostic(workload, FRAGILE, workload.ref.spec_path, message, "check the node selection", True)
            continue
        field, cause, fix = likely_mistake(cluster, cycle)
        if not (lost or cause):  # It may wait for hardware, or for another operating system.
            continue
        effect = f"the controller deletes its {plural(len(lost), 'running pod')}" if lost else "it gets no new pod"
        message = f"the DaemonSet matches no node, so {effect}" + (f": {cause}" if cause else "")
        fix = fix or "correct the node selection, or label the nodes first"
        yield Diagnostic(workload, FRAGILE if lost else DEAD, workload.field(field), message, fix)


def _lost_nodes(context: CheckContext, workload: Workload, cycle: CycleState) -> list[str]:
    """A NoSchedule taint does not remove a pod (pkg/controller/daemon NodeShouldRunDaemonPod, 1.28 - 1.38)."""
    lost = set()
    for pod in context.updates.old_pods(workload.ref):
        name = text(field_at(pod, "spec.nodeName"))
        if (number := cycle.cluster.number.get(name)) is not None:
            evicts = any(taint.effect == NO_EXECUTE for taint in untolerated_taints(cycle, number))
            if evicts or not cycle.selected_nodes >> number & 1:
                lost.add(name)
    return sorted(lost)


def likely_mistake(cluster: Cluster, cycle: CycleState) -> tuple[str, str, str]:
    """Return the field, the likely mistake and its fix. The last two are empty if the pod nearly matches no node."""
    if cycle.selected_nodes:
        taints = " and ".join(map(format_taint, untolerated_taints(cycle, first_node(cycle.selected_nodes))))
        cause = f"it selects {plural(node_count(cycle.selected_nodes), 'node')}, but does not tolerate {taints}"
        return "tolerations", cause, f"tolerate {taints}"
    for field, key, value in _wanted_labels(cycle.pod_info):
        if not cluster.matching(
            (Requirement(key, "Exists", ()) if value is None else Requirement(key, "In", (value,)),)
        ):
            for near_key, near_value in _near_labels(cluster, key, value):
                wanted, found = key if value is None else _label(key, value), _label(near_key, near_value)
                node = cluster.names[first_node(cluster.domains(near_key)[near_value])]
                fix = f"select {near_key if value is None else found}"
                if value is not None and near_value in _MARKERS:
                    fix += f", or require {near_key} with the operator Exists"
                return field, f"no node has {wanted}, but {node} has {found}", fix
    return "nodeSelector" if cycle.pod_info.node_selector else "affinity", "", ""


def _wanted_labels(pod_info: PodInfo) -> Iterator[tuple[str, str, Optional[str]]]:
    """Yield the field, key and value of each label that the pod may need. The value is None if any will do."""
    for key, value in pod_info.node_selector.items():
        yield f"nodeSelector[{key}]", key, value
    for term in pod_info.required_nodes or ():
        for key, operator, values in term.expressions:
            if operator == "Exists":
                yield "affinity.nodeAffinity", key, None
            elif operator == "In":
                yield from (("affinity.nodeAffinity", key, value) for value in sorted(values))


def _near_labels(cluster: Cluster, key: str, value: Optional[str]) -> Iterator[tuple[str, str]]:
    keys = {name for node in cluster.nodes for name in node.labels}
    roles = CONTROL_PLANE_KEYS if key in CONTROL_PLANE_KEYS else ()
    for near_key in [key] if key in keys else [name for name in sorted(keys) if name in roles or _is_near(key, name)]:
        for near_value in sorted(cluster.domains(near_key)):
            if value in (None, near_value) or _MARKERS >= {value, near_value} or _is_near(value or "", near_value):
                yield near_key, near_value


def _is_near(wanted: str, found: str) -> bool:
    """Names with digits, such as a100 and h100, or those of zones, differ in one character on purpose."""
    if wanted.lower() == found.lower():
        return True
    has_digits = any(character.isdigit() for character in wanted.rpartition("/")[2])
    return not has_digits and bool(misspelled_name(wanted, [found]))


def _label(key: str, value: str) -> str:
    return f"{key}={value}" if value else f'{key}=""'


RULE = Rule("daemon-set-without-nodes", scope=RELEASE, check=check)
