# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict what becomes of the pods of lost nodes.

A lost node keeps its Node object and gets the taint node.kubernetes.io/unreachable. No pod runs there, even with a
toleration, and none is known to stop. So a loss has two stages: what returns by itself, and what returns once
somebody has released the pods of the node. It starts from the settled cluster, so the pods that are Pending or on a
dead node need their room, too.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from itertools import combinations
from math import comb
from typing import Any, NamedTuple, Optional

from ...._base.errors import InputError, Problem
from ...api.workloads import WorkloadKey
from ..cluster.node_set import NodeSet, node_names, node_numbers
from ..cluster.pod import Pod, PodInfo
from ..cluster.volume_binder import finish_provisioning
from ..results.scheduler import Scheduler, SchedulingResult
from .orders import other_orders
from .queue import Queue, doubt
from .successors import UNEVENTFUL, WITH_SUCCESSOR, Fate, Owners, PodFate, Reason

MAX_COMBINATIONS = 10_000
_UNPLACED = (
    Reason.JOB_FAILS,
    Reason.REJECTED,
    Reason.PREDECESSOR,
    Reason.WEBHOOK,
    Reason.UNSCHEDULABLE,
    Reason.UNKNOWN,
)
_KEPT_OUT = Fate(Reason.NODE_DELETION, "a pod that cannot stop keeps its successor from running")
UNLUCKY = "if the pods restart in an unlucky order, "
Explain = Callable[[SchedulingResult], str]
"""Returns the plain cause for a pod without a node."""


class Risk(NamedTuple):
    """What a bound leaves open about a loss. None stands for any workload."""

    doubtful: Optional[Mapping[WorkloadKey, int]]  # those that may keep a pod Pending, with their displaced pods
    contested: Optional[Collection[WorkloadKey]]  # those of them for which the order of the pods can decide
    may_wait: bool = False  # A successor may get its node only after the release of the lost pods.

    @property
    def is_none(self) -> bool:
        """Whether all successors get a node in any order."""
        return self.doubtful is not None and not self.doubtful


ANY_RISK = Risk(None, None)


class Survival(NamedTuple):
    """The result of losing some topology domains at once. If the order of the pods decides, it has an unlucky one."""

    lost: list[str]
    lost_nodes: list[str]
    displaced: int
    unplaced: list[PodFate]  # the pods of workloads that do not return, even if somebody deletes the Nodes
    fates: Sequence[PodFate] = ()  # also the bare pods, and those that return late or without their data
    by_order: Sequence[Sequence[PodFate]] = ()  # the pods that get no node in each order, if several were tried

    @property
    def survives(self) -> bool:
        return not self.unplaced

    @property
    def is_tight(self) -> bool:
        """Whether the order of the pods decides if all get a node."""
        return any(self.by_order) and not all(self.by_order)

    @property
    def always_unplaced(self) -> list[PodFate]:
        """The unplaced pods, without those that get a node in a lucky order."""
        unlucky = {str(pod) for pods in self.by_order for pod in pods} if self.is_tight else set()
        return [pod for pod in self.unplaced if str(pod) not in unlucky]

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `survival`."""
        return {
            "lost": self.lost,
            "lost_nodes": self.lost_nodes,
            "displaced": self.displaced,
            "unplaced": [pod.as_dict() for pod in self.unplaced],
            "survives": self.survives,
            "tight": self.is_tight,
            "fates": [pod.as_dict() for pod in self.fates],
        }


class Aftermath(NamedTuple):
    """The settled cluster after a loss."""

    queue: Queue
    displaced: int
    results: list[SchedulingResult]  # of the successors that have got a node
    late: dict[Pod, Fate]  # those of them that have waited for the release of the lost pods

    @property
    def pending(self) -> list[PodFate]:
        """The successors without a node, and without the costly explanation."""
        queue, fate = self.queue, Fate(Reason.UNSCHEDULABLE)
        return [queue.owners.describe(pod, fate) for pod in queue.successors.values() if pod in queue.pending]

    def fates(self, explain: Optional[Explain] = None) -> list[PodFate]:
        """Return what has become of each pod, unless it simply runs on another node."""
        queue, owners = self.queue, self.queue.owners
        found: list[tuple[Pod, Optional[Fate]]] = [*queue.stranded().items(), *queue.ended.items(), *self.late.items()]
        for result in self.results:
            pod, unknown = result.replica.pod, doubt(result)
            found.append((pod, unknown and unknown._replace(message=f"unknown without {unknown.message}")))
            found.append((pod, owners.left_data(pod)))
        fates, causes = [], dict[PodInfo, str]()
        for pod, fate in found:
            if fate and fate.reason not in UNEVENTFUL:
                fates.append(owners.describe(pod, fate))
                if explain and fate.reason is Reason.UNSCHEDULABLE:
                    if pod.pod_info not in causes:
                        causes[pod.pod_info] = explain(queue.attempt(pod))
                    fates[-1] = fates[-1]._replace(cause=causes[pod.pod_info])
        return fates


@contextmanager
def without_nodes(queue: Queue, nodes: NodeSet, deleted: bool = False) -> Iterator[Aftermath]:
    """Lose the nodes, and schedule the successors of their pods. After the block, the cluster is as before.

    With `deleted`, the Node objects go, too, so that no spread counts them. Blocks can be nested.
    """
    cluster = queue.scheduler.cluster
    with cluster.dry_run(nodes, deleted):
        queue.lose(nodes)
        displaced = len(queue.successors) + sum(fate.reason in _UNPLACED for fate in queue.ended.values())
        results = list(queue.run())
        waiting = {pod: queue.hold(pod) for pod in queue.pending}
        queue.release()
        if waiting and not deleted:
            results += queue.run()
        late = {
            pod: fate if fate and fate.reason is Reason.NODE_DELETION else _KEPT_OUT
            for pod, fate in waiting.items()
            if cluster.pods.node_of(pod) is not None
        }
        successors = set(queue.successors.values())
        queue.owners.failures += queue.failures
        try:
            yield Aftermath(queue, displaced, [each for each in results if each.replica.pod in successors], late)
        finally:
            queue.owners.failures -= queue.failures


@contextmanager
def settled(scheduler: Scheduler, owners: Owners, removed: NodeSet = 0) -> Iterator[Aftermath]:
    """Schedule the Pending pods, and lose the nodes that do not respond, unless they are to be `removed`."""
    cluster, queue = scheduler.cluster, Queue(scheduler, owners)
    with cluster.dry_run():
        queue.add_unassigned()
        list(queue.run())
        queue.successors.clear()
        queue.ended.clear()
        if not cluster.unreachable & ~removed:
            queue.pending.clear()
        with without_nodes(queue, cluster.unreachable & ~removed) as aftermath:
            yield aftermath


def simulate_loss(
    scheduler: Scheduler, owners: Owners, key: str, domains: list[str], risk: Risk, explain: Optional[Explain] = None
) -> Survival:
    """Return what the loss of the nodes with these values of a label does. The cluster is unchanged afterward."""
    cluster = scheduler.cluster
    lost = cluster.with_values(key, domains) & ~cluster.deleted
    names = node_names(lost, cluster.names)
    if risk.is_none and not risk.may_wait:
        return Survival(domains, names, *_without_simulation(scheduler, owners, lost))
    with without_nodes(Queue(scheduler, owners), lost) as after:
        fates, by_order = after.fates(explain), [after.pending]
        orders = list(other_orders(after.queue, after.results, risk.contested))
    unlucky: list[PodFate] = []
    for order in orders:
        with without_nodes(Queue(scheduler, owners, order=order), lost) as other:
            by_order.append(other.pending)
            if by_order[-1] and not unlucky:
                unlucky = other.fates(explain)
    if any(by_order) and not all(by_order):  # The first order is arbitrary, so prefer the result of another one.
        fates = [
            pod._replace(message=UNLUCKY + pod.message, cause=pod.cause and UNLUCKY + pod.cause)
            if pod.reason is Reason.UNSCHEDULABLE
            else pod
            for pod in unlucky or fates
        ]
    return Survival(domains, names, after.displaced, _unplaced(fates), fates, by_order)


def _without_simulation(
    scheduler: Scheduler, owners: Owners, lost: NodeSet
) -> tuple[int, list[PodFate], list[PodFate]]:
    displaced, fates = 0, []
    for number in node_numbers(lost):
        for pod in sorted(scheduler.cluster.pods.by_node[number], key=str):
            found: list[Optional[Fate]] = [fate := owners.fate(pod, is_lost=True)]
            if fate.reason in WITH_SUCCESSOR:
                displaced += 1
                found.append(owners.left_data(pod))
            fates += [owners.describe(pod, each) for each in found if each and each.reason not in UNEVENTFUL]
    return displaced, [], fates


def _unplaced(fates: Sequence[PodFate]) -> list[PodFate]:
    return [pod for pod in fates if pod.reason in _UNPLACED]


def silent(_text: str) -> None:
    """Show no progress."""


def simulate_losses(
    scheduler: Scheduler,
    owners: Owners,
    count: int,
    key: str,
    removed: Collection[str] = (),
    bound: Callable[[NodeSet], Risk] = lambda _lost: ANY_RISK,
    progress: Callable[[str], None] = silent,
    explain: Optional[Explain] = None,
) -> list[Survival]:
    """Delete some nodes, then try every loss of `count` domains of a label. Raise InputError for a bad count.

    `bound` returns the risk of losing some nodes. It always sees the same state of the cluster.
    """
    cluster = scheduler.cluster
    gone = cluster.with_names(removed)
    domains = sorted(name for name, nodes in cluster.domains(key).items() if nodes & ~cluster.future & ~gone)
    if not cluster.domains(key):
        raise InputError([Problem("survive_key", f"no node has the label {key}", "a label of the nodes")])
    if not 1 <= count <= len(domains):
        found = f"{count} of {len(domains)} values of the label {key}"
        raise InputError([Problem("survive", found, "a number from 1 to the number of values")])
    if comb(len(domains), count) > MAX_COMBINATIONS:
        found = f"{comb(len(domains), count)} ways to lose {count} of {len(domains)} values of {key}"
        raise InputError([Problem("survive", found, f"at most {MAX_COMBINATIONS} ways")])
    with cluster.dry_run():
        finish_provisioning(cluster)
        with settled(scheduler, owners, gone) as of_dead_nodes:
            fates, dead = of_dead_nodes.fates(explain), set(node_names(cluster.unreachable, cluster.names))
            with without_nodes(Queue(scheduler, owners), gone, deleted=True):
                losses = []
                for number, lost in enumerate(combinations(domains, count), start=1):
                    progress(f"simulating failure {number} of {comb(len(domains), count)}")
                    risk = bound(cluster.with_values(key, lost) & ~cluster.deleted)
                    losses.append(simulate_loss(scheduler, owners, key, list(lost), risk, explain))
    return [
        loss._replace(unplaced=_unplaced(fates) + loss.unplaced, fates=[*fates, *loss.fates])
        if dead.intersection(loss.lost_nodes)
        else loss
        for loss in losses
    ]
