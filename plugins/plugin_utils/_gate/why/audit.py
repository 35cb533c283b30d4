# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The audit of a whole cluster: one entry for each workload and problem, the worst first."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from ....module_utils._base.text import plural
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.scheduling.cluster.node import CONTROL_PLANE_KEYS
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.plans.obstacles import Obstacle
from .answers import Answer, Entry
from .controllers import JOB_FAILED, NO_PODS, missing_pods, top_workloads
from .nodes import node_problems
from .pending import PENDING, pending_cause
from .pods import TERMINATING, UNREADY, by_workload, status_entries
from .state import ClusterState
from .workloads import DRAIN, IRREPLACEABLE, TOGETHER, hanging_drains, irreplaceable, together

ORDER = (
    *("node", PENDING, NO_PODS, "evicted", "oom-killed", "rejected", "failing", UNREADY),  # It hurts now.
    *(JOB_FAILED, TERMINATING, "near-eviction", TOGETHER, IRREPLACEABLE, DRAIN, "cordon"),
)
MAX_EXPLAINED = 30  # More Pending workloads do not fit on a screen, and each costs a run of the filters.


def audit(state: ClusterState, namespace: str = "") -> Answer:
    """Return the problems of all nodes and of the workloads in a namespace, by default in all."""
    running = state.running
    entries = [entry for name in state.cluster.names for entry in node_problems(state, name, {})]
    entries += [*_pending(state, namespace), *hanging_drains(state)]
    entries += by_workload(state.snapshot.of("Pod"), partial(status_entries, state), state.knows_controller)
    for workload in running.workloads:
        entries += together(state, workload)
    for workload in state.irreplaceable:
        entries += irreplaceable(state, workload)
    for workload in top_workloads(state):
        entries += (entry for entry in missing_pods(state, workload) if entry.is_problem)
    entries = [entry for entry in entries if not namespace or entry.subject[1] in ("", namespace)]
    pods = sum(len(pods) for workload, pods in running.workloads.items() if namespace in ("", workload[1]))
    scope = f"{plural(len(state.cluster.nodes), 'node')} and {plural(pods, 'pod')}"
    entries.sort(key=lambda entry: ORDER.index(entry.topic))
    return Answer(entries, scope=f"{scope} of the namespace {namespace}" if namespace else scope)


def _pending(state: ClusterState, namespace: str) -> Iterator[Entry]:
    """A workload without a ready pod comes first."""
    running, waiting = state.running, dict[WorkloadKey, list[Pod]]()
    for pod in running.pending:
        if namespace in ("", pod.namespace):
            waiting.setdefault(running.workload_of(pod), []).append(pod)
    ready = {key: sum(pod.ready and bool(pod.node_name) for pod in running.workloads[key]) for key in waiting}
    for index, workload in enumerate(sorted(waiting, key=lambda key: (ready[key] > 0, key))):
        pods, summary, fix = waiting[workload], "Pending", ""
        if index < MAX_EXPLAINED:
            entry, obstacles = pending_cause(state, pods[0])
            summary, fix = entry.summary, entry.fix
            if obstacles:
                summary = f"Pending; {min(obstacles, key=_is_control_plane_taint).text}"
        count = "" if workload[0] == "Pod" else f"{len(pods)} of {plural(len(running.workloads[workload]), 'pod')} "
        yield Entry(PENDING, workload, count + summary, fix=fix)


def _is_control_plane_taint(obstacle: Obstacle) -> bool:
    """Hardly any pod is meant for these nodes, so each other cause says more."""
    return obstacle.cause.startswith(tuple(f"taint {key}:" for key in CONTROL_PLANE_KEYS))
