# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restart the workloads that are in a pod's way on a node which they would not get again, such as after a new taint."""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from ....module_utils._kube.api.objects import field_at
from ....module_utils._kube.api.workloads import WorkloadKey, pod_templates
from ....module_utils._kube.scheduling.cluster.pod import Pod, PodInfo
from ....module_utils._kube.scheduling.cluster.snapshot import DryRun
from ....module_utils._kube.scheduling.plans.cheapest import MOVES
from ....module_utils._kube.scheduling.plans.obstacles import Obstacle, listed
from ....module_utils._kube.scheduling.plans.running import RunningCluster
from ....module_utils._kube.scheduling.simulation.queue import Queue
from ....module_utils._kube.scheduling.simulation.rollouts import restart_finishes
from ....module_utils._kube.scheduling.simulation.successors import Reason
from ..request.request import Request
from .fixes import Fix
from .trials import with_moved_pods

Leaving = Mapping[WorkloadKey, list[Pod]]


class Restarts(NamedTuple):
    """The workloads to restart, each with its pods in the way, and the next nodes of those outside the release."""

    leaving: Leaving
    targets: Mapping[Pod, str]
    advice: str


def find_restarts(running: RunningCluster, pod_info: PodInfo, found: Iterable[Obstacle]) -> Restarts | None:
    """Return restarts that make room for a pod, on the closest node where some do."""
    cluster = running.cluster
    released = {pod: key for key, pods in cluster.replaced.items() for pod, _number in pods}
    for obstacle in found:
        candidates: dict[WorkloadKey, list[Pod]] = {}
        for pod in obstacle.pods:
            workload = released.get(pod) or running.workload_of(pod)
            if _leaves(running, pod, workload):
                candidates.setdefault(workload, []).append(pod)
        leaving, targets = {}, {}
        with cluster.dry_run():
            for workload, pods in candidates.items():
                if pods[0] in released:  # The trial shows whether its rollout finishes.
                    for pod in pods:
                        cluster.discard(pod)
                elif moved := _restart(running, workload, pods):
                    targets.update(moved)
                else:
                    continue
                leaving[workload] = pods
                if running.fit(pod_info)[1].feasible:
                    return Restarts(leaving, targets, _advice(running, leaving))
    return None


def restart_fix(request: Request, restarts: Restarts) -> Fix:
    """In the trial, the workloads of the release roll out with it, and the others have moved."""
    request = with_moved_pods(request, restarts.targets)
    snapshot, manifests = request.snapshot.copy(), request.manifests
    for document in manifests.documents.documents:
        for template in pod_templates(document.value, namespace=manifests.namespace):
            if template.key in restarts.leaving:
                snapshot.dry_runs[template.key] = DryRun(field_at(template.owner, "spec.template"), changes=True)
    cluster = request.cluster and request.cluster._replace(snapshot=snapshot)
    return Fix(MOVES, restarts.advice, request._replace(cluster=cluster))


def _leaves(running: RunningCluster, pod: Pod, workload: WorkloadKey) -> bool:
    if workload[0] not in ("Deployment", "StatefulSet") or pod.node_name not in running.cluster.number:
        return False
    cycle, cluster = running.scheduler.new_cycle(pod.pod_info), running.cluster
    allowed = cycle.selected_nodes & ~cycle.untolerated_nodes & ~cluster.cordoned
    return not allowed >> cluster.number[pod.node_name] & 1 and not running.local_volume(pod, or_empty_dir=False)


def _restart(running: RunningCluster, workload: WorkloadKey, pods: list[Pod]) -> dict[Pod, str]:
    """Move the pods, and return their nodes. Return nothing if the restart may hang, or a pod would not return."""
    if any(running.owners.fate(pod).reason is not Reason.SUCCESSOR for pod in pods):
        return {}
    if not restart_finishes(running.scheduler, running.document(*workload)):
        return {}
    cluster, queue = running.cluster, Queue(running.scheduler, running.owners)
    for pod in pods:
        cluster.discard(pod)
        queue.replace(pod)
    list(queue.run())
    numbers = {pod: cluster.pods.node_of(queue.successors[pod]) for pod in pods if pod in queue.successors}
    return {pod: cluster.names[number] for pod, number in numbers.items() if number is not None}


def _advice(running: RunningCluster, leaving: Leaving) -> str:
    commands = (
        shlex.join(["kubectl", "rollout", "restart", f"{kind.lower()}/{name}", "-n", namespace])
        for kind, namespace, name in leaving
    )
    moves = " and ".join(f"{listed(pods)} off {pods[0].node_name}" for pods in leaving.values())
    volumes = dict.fromkeys(filter(None, (running.local_volume(pods[0]) for pods in leaving.values())))
    loss = f", which empties the emptyDir {listed(volumes)}" if volumes else ""
    return f"move {moves} with `{' && '.join(commands)}`{loss}"
