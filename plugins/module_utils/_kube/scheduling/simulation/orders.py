# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The orders in which successors are most likely to lack a node. Controllers race, so each order can happen."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from functools import cache
from typing import Optional

from ...api.workloads import WorkloadKey
from ..cluster.cache import Cluster
from ..cluster.node_set import node_count
from ..cluster.pod import Pod, PodInfo
from ..results.scheduler import SchedulingResult
from .queue import Order, Queue

MAX_LAST_WORKLOADS = 3


def other_orders(
    queue: Queue, results: Sequence[SchedulingResult], contested: Optional[Collection[WorkloadKey]]
) -> Iterator[Order]:
    """After `run`, yield the orders that may end differently. None does if each pod had more nodes than rivals.

    A bound may have shown that the order can decide only for the `contested` workloads.
    """
    owners, cluster = queue.owners, queue.scheduler.cluster
    choices: dict[WorkloadKey, int] = {}
    for result in results:
        count, workload = node_count(result.fit.feasible | result.fit.unknown), owners.workload(result.replica.pod)
        choices[workload] = min(count, choices.get(workload, count))
    unlucky = {owners.workload(pod) for pod in queue.successors.values() if _lacks_room(queue, pod)}
    scarce = [workload for workload, count in choices.items() if count <= len(results)]
    if contested is not None:
        scarce, is_open = [each for each in scarce if each in contested], not unlucky.isdisjoint(contested)
        if not (scarce or is_open):
            return
    if not (scarce or unlucky) or len(choices.keys() | unlucky) < 2:
        return

    size = _sizes(cluster)
    yield bad_order(queue)
    yield lambda pod: (-pod.pod_info.priority, owners.workload(pod) not in unlucky, -size(pod.pod_info))
    # A large pod that has other options can take the room of a smaller one that has none.
    options = {owners.workload(result.replica.pod): node_count(result.cycle.selected_nodes) for result in results}
    yield lambda pod: (-options.get(owners.workload(pod), 0), -size(pod.pod_info))
    sizes = {owners.workload(result.replica.pod): size(result.replica.pod.pod_info) for result in results}
    for workload in sorted(scarce, key=lambda each: (choices[each], -sizes[each]))[:MAX_LAST_WORKLOADS]:
        yield bad_order(queue, last=workload)


def bad_order(queue: Queue, last: Optional[WorkloadKey] = None) -> Order:
    """Return the order with the small pods first. Those with claims come later, and one workload can be the `last`.

    The scheduler places a pod as soon as it exists, so one of a higher priority can come late, and has to preempt.
    """
    size = _sizes(queue.scheduler.cluster)

    def key(pod: Pod) -> tuple[bool, int, bool, float]:
        pod_info = pod.pod_info
        return queue.owners.workload(pod) == last, pod_info.priority, bool(pod_info.claim_names), size(pod_info)

    return key


def _sizes(cluster: Cluster) -> Callable[[PodInfo], float]:
    """Return a function from a pod to its largest share of a resource of the largest node."""

    @cache
    def largest(resource: str) -> int:
        return max(cluster.allocatable(resource).amounts) or 1

    @cache
    def size(pod_info: PodInfo) -> float:
        return max((amount / largest(name) for name, amount in pod_info.requests.items()), default=0)

    return size


def _lacks_room(queue: Queue, pod: Pod) -> bool:
    return pod in queue.pending and not queue.hold(pod) and bool(queue.attempt(pod).fit.resolvable)
