# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The workloads that have no pod at the moment, but will need a node: CronJobs, and those that are scaled to zero."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice

from ...api.objects import mapping
from ...api.workloads import PodTemplateRef, WorkloadKey, pod_templates
from ..cluster.node_set import NodeSet, node_count
from ..cluster.pod import PodInfo
from ..cluster.snapshot import Document
from ..filtering import find_feasible_nodes
from ..results.scheduler import Scheduler
from ..simulation.queue import Queue
from ..simulation.successors import Owners
from ..simulation.survival import without_nodes


class IdleWorkloads:
    """Those whose next pod has a node today."""

    def __init__(self, scheduler: Scheduler) -> None:
        self._scheduler = scheduler
        pods = ((key, pod_info, self._choices(pod_info)) for key, pod_info in _next_pods(scheduler))
        self._pods = [(key, pod_info, count) for key, pod_info, count in pods if count]

    def in_doubt(self, changed_nodes: int) -> bool:
        """Return whether one may lose its last node, if at most so many nodes are gone or have got more pods."""
        return any(count <= changed_nodes for _key, _pod_info, count in self._pods)

    def without_node(self, changed_nodes: int) -> list[WorkloadKey]:
        """Return those that have none now. At most so many nodes are gone, or have got more pods."""
        return [key for key, pod_info, count in self._pods if count <= changed_nodes and not self._choices(pod_info)]

    def _choices(self, pod_info: PodInfo) -> int:
        fit = find_feasible_nodes(self._scheduler.new_cycle(pod_info))
        return node_count((fit.feasible | fit.unknown) & ~self._scheduler.cluster.lost)


def idle_without_node(scheduler: Scheduler, owners: Owners, nodes: NodeSet) -> list[WorkloadKey]:
    """Return the workloads whose next pod has a node today, but none after the removal of some nodes."""
    if next(_next_pods(scheduler), None) is None:
        return []
    idle = IdleWorkloads(scheduler)
    with without_nodes(Queue(scheduler, owners), nodes, deleted=True):
        return idle.without_node(scheduler.cluster.size + node_count(nodes))


def _next_pods(scheduler: Scheduler) -> Iterator[tuple[WorkloadKey, PodInfo]]:
    for kind in ("CronJob", "Deployment", "StatefulSet"):
        for document in filter(_is_idle, scheduler.cluster.snapshot.of(kind)):
            yield from ((template.key, pod_info) for template, pod_info in stored_templates(scheduler, document))


def stored_templates(scheduler: Scheduler, document: Document) -> Iterator[tuple[PodTemplateRef, PodInfo]]:
    """Yield the pod template of a workload of the snapshot, with the first pod that it creates."""
    for template in pod_templates({**document, "apiVersion": ""}):
        try:
            (first,) = islice(scheduler.replicas(template), 1)
            pod_info = first.pod.pod_info
            _names = "".join(pod_info.requests)
        except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError):
            continue  # The API server has stored no such template.
        yield template, pod_info


def _is_idle(document: Document) -> bool:
    spec = mapping(document.get("spec"))
    if document.get("kind") == "CronJob":
        return spec.get("suspend") is not True
    return spec.get("replicas") == 0 and bool(spec.get("template"))
