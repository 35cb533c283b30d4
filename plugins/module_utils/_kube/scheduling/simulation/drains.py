# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rehearse node drains: cordon the nodes, evict their pods within the budgets, and schedule the replacements.

A drain is `kubectl drain --ignore-daemonsets --delete-emptydir-data` (kubectl pkg/drain, 1.33 to 1.37). Like kubectl,
it tries all evictions at once, and repeats the rejected ones. A replacement is as healthy as the pod that it replaces,
and a pod without a node becomes ready once it has one.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from enum import Enum
from functools import partial
from itertools import chain
from typing import Any, NamedTuple, Optional

from ...._base.errors import InputError, Problem
from ...api.workloads import WorkloadKey
from ..cluster.node_data import claimed_volumes
from ..cluster.node_set import NodeSet
from ..cluster.pod import Pod
from ..cluster.volume_binder import reachable_nodes
from ..results.scheduler import Scheduler
from .evictions import Budget, Evictable
from .queue import Queue, doubt
from .successors import UNEVENTFUL, Fate, Owners, Reason

MAX_NODES_FOR_ALL_SIZES = 16
MAX_SEARCH_EVICTIONS = 5_000


class Outcome(Enum):
    """What a drain does to a pod, unless that simply moves to another node."""

    BLOCKED = "blocked"  # Its budgets reject the eviction.
    HELD = "held"  # Its budget rejects the eviction, but an operator may lift it once the node is cordoned.
    SPARED = "spared"  # The drain waits until it has finished, because its Job would fail.
    UNREACHABLE = "unreachable"  # No kubelet confirms that it has stopped.
    LOST = "lost"  # It gets no replacement.
    STUCK = "stuck"  # Its replacement stays Pending.
    SWAPPED = "swapped"  # Its replacement stays Pending, but a replica that was Pending before runs instead.
    WAITS = "waits"  # Its replacement is Pending until the nodes return, or are deleted.
    PREEMPTED = "preempted"  # It makes room for a pod of higher priority.
    RETURNS = "returns"  # Its replacement runs on a cordoned node of the drain.
    MOVED = "moved"  # Its replacement runs on another node than its data.
    ABANDONED = "abandoned"  # This is no pod, but a claim whose volume only removed nodes reach.
    UNKNOWN = "unknown"  # Its replacement depends on objects that the snapshot lacks.


FAILURES = (Outcome.BLOCKED, Outcome.UNREACHABLE, Outcome.LOST, Outcome.STUCK, Outcome.ABANDONED)
_KEEP_RUNNING = (Outcome.SPARED, Outcome.MOVED, Outcome.UNKNOWN)
_REPLACED = Fate(Reason.SUCCESSOR)


class AffectedPod(NamedTuple):
    """A pod by its name in the snapshot. `reason` and `message` are its fate, if it is evicted or preempted."""

    outcome: Outcome
    workload: WorkloadKey
    name: str
    reason: Reason = Reason.SUCCESSOR
    message: str = ""
    preemptor: str = ""
    volumes: tuple[str, ...] = ()  # the PersistentVolumes that only cordoned nodes can reach
    budgets: tuple[tuple[Budget, int], ...] = ()  # those that block it, each with its number of healthy pods
    is_ready: bool = True  # set together with `budgets`

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `drain.affected`, without its nodes."""
        names = dict(zip(("kind", "namespace", "name"), self.workload))
        pod = "" if self.outcome is Outcome.ABANDONED else self.name
        return {
            **names,
            "pod": pod,
            "outcome": self.outcome.value,
            "reason": self.reason.value,
            "message": self.message,
        }


class Drain(NamedTuple):
    """The result of draining some nodes at once."""

    nodes: Sequence[str]
    evicted: int
    affected: list[AffectedPod]

    @property
    def fails(self) -> bool:
        """Whether the drain hangs, or loses a pod for good."""
        return any(pod.outcome in FAILURES for pod in self.affected)


class SafeBatch(NamedTuple):
    """How many nodes can be drained at once. Unless `is_exact`, the search has reached its limit, and more may be."""

    size: int
    is_exact: bool = True

    def __str__(self) -> str:
        return str(self.size or "none") if self.is_exact else f"at least {self.size}"


def in_batches(nodes: Sequence[str], size: int) -> list[Sequence[str]]:
    """Return the nodes in their order, `size` at a time."""
    return [nodes[start : start + size] for start in range(0, len(nodes), size)]


def rehearse_drains(
    scheduler: Scheduler,
    batches: Sequence[Sequence[str]],
    *,
    returns: bool = True,
    until: Callable[[Drain], bool] = lambda _drain: False,
    owners: Optional[Owners] = None,
    spares_jobs: bool = False,
    released: Collection[str] = (),
) -> list[Drain]:
    """Drain the batches in order, and stop after the one for which `until` is true. The cluster is unchanged afterward.

    With `returns`, a batch is uncordoned before the next one, except for nodes that were already cordoned. Otherwise
    all nodes stay cordoned, and are deleted after the last drain. A blocked pod stays on its node, and the rehearsal
    continues. With `spares_jobs`, it drains as the playbooks do. The `released` nodes are deleted first, without a
    drain. Raise InputError for unknown and repeated nodes.
    """
    cluster, names = scheduler.cluster, Counter(chain.from_iterable(batches))
    known = ", ".join(sorted(cluster.names)[:5]) + (", …" if cluster.names[5:] else "")
    problems = []
    if unknown := [name for name in names if name not in cluster.number]:
        problems.append(Problem("drain", f"no node is named {', '.join(map(repr, unknown))}", f"one of {known}"))
    if repeated := [name for name, count in names.items() if count > 1]:
        problems.append(Problem("drain", f"repeats {', '.join(repeated)}", "each node once"))
    if problems:
        raise InputError(problems)
    drains: list[Drain] = []
    with cluster.dry_run(cluster.with_names(released), deleted=True):
        queue = Queue(scheduler, owners or Owners(cluster))
        queue.add_unassigned()
        queue.lose(cluster.with_names(released))
        rehearsal = _Rehearsal(queue, returns, spares_jobs)
        for nodes in batches:
            drains.append(rehearsal.drain(nodes))
            if until(drains[-1]):
                break
        if not returns:
            rehearsal.delete_nodes(drains)
        cluster.cordon(0)
    return drains


def largest_safe_batch(
    scheduler: Scheduler,
    one_by_one: Sequence[Drain],
    *,
    returns: bool = True,
    owners: Optional[Owners] = None,
    spares_jobs: bool = False,
) -> SafeBatch:
    """Return how many nodes can be drained at once, given the rehearsal of single drains; 0 if one of these fails.

    A size is safe if no drain fails, and none stops more pods of a workload than a single drain does. All smaller
    sizes are safe, too. With more than `MAX_NODES_FOR_ALL_SIZES` nodes, a search assumes that. It starts at a tenth
    of the nodes, and tries no further size after `MAX_SEARCH_EVICTIONS`, or half the evictions of the single drains.
    """
    if any(drain.fails for drain in one_by_one):
        return SafeBatch(0)
    nodes = [node for drain in one_by_one for node in drain.nodes]
    tolerated: Counter[WorkloadKey] = Counter()
    for drain in one_by_one:
        tolerated |= _stopped_pods(drain)

    def is_unsafe(drain: Drain) -> bool:
        # An operator needs other nodes for its data, and only it knows which.
        is_held = any(pod.outcome is Outcome.HELD for pod in drain.affected)
        return drain.fails or is_held or bool(_stopped_pods(drain) - tolerated)

    safe, unsafe = min(len(nodes), 1), len(nodes) + 1
    left = max(MAX_SEARCH_EVICTIONS, sum(drain.evicted for drain in one_by_one) // 2)
    tries_all = len(nodes) <= MAX_NODES_FOR_ALL_SIZES
    owners = owners or Owners(scheduler.cluster)
    rehearse = partial(rehearse_drains, scheduler, returns=returns, owners=owners, spares_jobs=spares_jobs)
    while unsafe - safe > 1 and (tries_all or left > 0):
        size = safe + 1 if tries_all else min((safe + unsafe) // 2, max(2 * safe, len(nodes) // 10))
        # A removal is known to fail only after the deletion of the nodes.
        drains = rehearse(in_batches(nodes, size), until=lambda drain: returns and is_unsafe(drain))
        left -= sum(drain.evicted for drain in drains)
        safe, unsafe = (safe, size) if any(map(is_unsafe, drains)) else (size, unsafe)
    return SafeBatch(safe, unsafe - safe == 1)


def _stopped_pods(drain: Drain) -> Counter[WorkloadKey]:
    pods = {(pod.workload, pod.name) for pod in drain.affected if pod.outcome not in _KEEP_RUNNING}
    return Counter(workload for workload, _name in pods)


class _Rehearsal:
    """The cluster between the drains."""

    def __init__(self, queue: Queue, returns: bool, spares_jobs: bool) -> None:
        self._queue, self._owners, self._cluster = queue, queue.owners, queue.scheduler.cluster
        self._returns, self._spares_jobs = returns, spares_jobs
        self._away: NodeSet = 0
        self._started = 0
        self._affected: list[AffectedPod] = []
        self._displaced: set[Pod] = set()  # the replacements that the current drain has caused
        self._returned: list[Pod] = []  # those on cordoned nodes
        self._stuck: dict[Pod, AffectedPod] = {}
        self._moved: set[Evictable] = set()
        self._schedule()

    def drain(self, nodes: Sequence[str]) -> Drain:
        cluster, queue = self._cluster, self._queue
        self._start()
        pending_before = list(queue.pending)
        self._cordon(self._away | cluster.with_names(nodes))
        pods = [pod for name in nodes for pod in self._pods_to_evict(cluster.number[name])]
        remaining, count = pods, None
        while len(remaining) != count:
            count, remaining = len(remaining), [pod for pod in remaining if not self._evict(pod)]
            self._schedule()
        remaining = [pod for pod in remaining if cluster.pods.node_of(pod) is not None]
        self._affected += map(self._staying, remaining)
        if self._returns:
            waiting = dict(self._pending(Outcome.WAITS))
            self._cordon(0)
            self._schedule()
            self._affected += (entry for pod, entry in waiting.items() if pod not in queue.pending)
        # A replica that was Pending before may have taken the place of an evicted one. Then its workload loses nothing.
        started = Counter(self._owners.workload(pod) for pod in pending_before if pod not in queue.pending)
        for pod, entry in self._pending(Outcome.STUCK):
            started[entry.workload] -= 1
            self._stuck[pod] = entry._replace(outcome=Outcome.SWAPPED) if started[entry.workload] >= 0 else entry
            self._affected.append(self._stuck[pod])
        return Drain(nodes, len(pods) - len(remaining), self._affected)

    def delete_nodes(self, drains: Sequence[Drain]) -> None:
        """Correct the drains by what follows the deletion of their nodes, after which no spread counts these."""
        cluster, queue = self._cluster, self._queue
        self._start()
        with cluster.dry_run(self._away, deleted=True):
            queue.reset_cycles()
            for pod in (each for each in self._returned if cluster.pods.node_of(each) is not None):
                cluster.discard(pod)
                self._replace(pod)
            self._schedule()
            self._affected += (entry for _pod, entry in self._pending(Outcome.STUCK))
        started = {entry for pod, entry in self._stuck.items() if pod not in queue.pending}
        for drain in drains:
            drain.affected[:] = [
                entry._replace(outcome=Outcome.WAITS, reason=Reason.NODE_DELETION) if entry in started else entry
                for entry in drain.affected
            ]
        if drains:
            drains[-1].affected.extend(self._affected)
        self._abandon_volumes(drains)

    def _abandon_volumes(self, drains: Sequence[Drain]) -> None:
        """Add each volume that no pod has reported to the drain of its last node."""
        reported = {volume for drain in drains for pod in drain.affected for volume in pod.volumes}
        for name, claim, nodes in claimed_volumes(self._cluster):
            if claim and name not in reported and not nodes & ~self._away:
                last = next(drain for drain in reversed(drains) if self._cluster.with_names(drain.nodes) & nodes)
                key = ("PersistentVolumeClaim", *claim)
                last.affected.append(AffectedPod(Outcome.ABANDONED, key, claim[1], Reason.DATA_STAYS, volumes=(name,)))

    def _start(self) -> None:
        self._affected, self._displaced = [], set()
        self._queue.successors.clear()

    def _of(self, pod: Pod) -> Evictable:
        return self._owners.evictables[0][pod.namespace, pod.name]

    def _staying(self, pod: Pod) -> AffectedPod:
        if self._cluster.unreachable >> self._cluster.pods.by_name[pod.namespace, pod.name][1] & 1:
            return self._entry(Outcome.UNREACHABLE, pod, Fate(Reason.NODE_DELETION))
        own = self._of(pod)
        budgets = tuple((budget, self._queue.healthy(budget)) for budget in own.budgets)
        outcome = Outcome.HELD if own.awaits_operator else Outcome.BLOCKED
        return self._entry(outcome, pod)._replace(budgets=budgets, is_ready=pod.ready)

    def _cordon(self, nodes: NodeSet) -> None:
        self._away = nodes
        self._cluster.cordon(nodes)
        self._queue.reset_cycles()

    def _pods_to_evict(self, number: int) -> list[Pod]:
        pods = self._cluster.pods.by_node[number]
        return sorted((pod for pod in pods if not self._of(pod).controller.is_ignored), key=str)

    def _evict(self, pod: Pod) -> bool:
        """Return whether the pod has left. A bare pod has to be deleted, which no budget prevents."""
        number, own = self._cluster.pods.node_of(pod), self._of(pod)
        if number is None:  # preempted
            return True
        if self._cluster.unreachable >> number & 1:
            return False
        # The real drain would succeed once the operator lifts the budget, so only the rehearsal can show this loss.
        loses_volume = not self._returns and own.awaits_operator and self._local_volumes(pod)
        if own.budgets and own.controller.kind and not (own.is_starting or pod.terminating or loses_volume):
            budget, *others = own.budgets
            if others or not budget.allows(self._queue.healthy(budget), pod.ready):
                return False
        self._cluster.remove(pod, number)
        self._replace(pod)
        return True

    def _replace(self, pod: Pod) -> None:
        fate = self._queue.replace(pod)
        if fate.reason is Reason.SUCCESSOR:
            self._displaced.add(self._queue.successors[pod])
        elif fate.reason not in UNEVENTFUL:
            is_spared = self._spares_jobs and fate.reason is Reason.JOB_FAILS
            self._affected.append(self._entry(Outcome.SPARED if is_spared else Outcome.LOST, pod, fate))

    def _schedule(self) -> None:
        queue, results = self._queue, []
        for result in queue.run():
            self._started += 1
            result.replica.pod.start_time = f"~{self._started:09}"  # after every timestamp
            results.append(result)
        for result in results:
            pod, number = result.replica.pod, result.number
            if number is None:
                number = self._cluster.number[queue.nominations[pod].node]
                for victim in sorted(queue.nominations[pod].victims, key=str):
                    self._report_victim(victim, pod)
            if pod not in self._displaced:
                continue
            if unknown := doubt(result):
                self._affected.append(self._entry(Outcome.UNKNOWN, pod, unknown))
            elif self._away >> number & 1:
                self._affected.append(self._entry(Outcome.RETURNS, pod))
                self._returned.append(pod)
            if pod.pod_info.volumes:
                self._report_data(pod, number)

    def _report_victim(self, victim: Pod, preemptor: Pod) -> None:
        """A DaemonSet's pod waits for its own node, so its replacement says nothing about the drain."""
        fate = self._queue.ended.get(victim, _REPLACED)
        if fate.reason is Reason.SUCCESSOR and not self._of(victim).controller.is_ignored:
            self._displaced.add(self._queue.successors[victim])
        if not victim.terminating:
            is_lost = fate.reason not in UNEVENTFUL and not (self._spares_jobs and fate.reason is Reason.JOB_FAILS)
            entry = self._entry(Outcome.LOST if is_lost else Outcome.PREEMPTED, victim, fate)
            self._affected.append(entry._replace(preemptor=str(preemptor)))

    def _report_data(self, pod: Pod, number: int) -> None:
        own = self._of(pod)
        is_at_home = self._cluster.names[number] == own.document["spec"].get("nodeName")
        if not (is_at_home or own in self._moved) and (data := self._owners.left_data(pod)):
            self._moved.add(own)
            self._affected.append(self._entry(Outcome.MOVED, pod, data))

    def _pending(self, outcome: Outcome) -> Iterator[tuple[Pod, AffectedPod]]:
        """Yield the displaced pods that have no node."""
        for pod, fate in self._queue.stranded().items():
            if pod in self._displaced:
                volumes = self._local_volumes(pod) if fate.reason is Reason.UNSCHEDULABLE else ()
                is_lost = outcome is Outcome.STUCK and fate.reason is Reason.REJECTED
                yield pod, self._entry(Outcome.LOST if is_lost else outcome, pod, fate)._replace(volumes=volumes)

    def _local_volumes(self, pod: Pod) -> tuple[str, ...]:
        """Return the pod's PersistentVolumes that only cordoned nodes can reach."""
        cluster, storage = self._cluster, self._cluster.storage
        volumes = filter(None, (storage.volumes.get(claim.volume) for claim in storage.claims_of(pod.pod_info)))
        return tuple(
            volume.name
            for volume in volumes
            if volume.affinity and not reachable_nodes(cluster, volume) & ~cluster.cordoned
        )

    def _entry(self, outcome: Outcome, pod: Pod, fate: Fate = _REPLACED) -> AffectedPod:
        return AffectedPod(outcome, self._of(pod).controller.workload, pod.name, *fate)
