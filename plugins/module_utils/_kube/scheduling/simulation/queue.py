# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The scheduler's queue: pods go by priority, preempt, and are tried again whenever another one gets a node."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Generator, Iterator
from hashlib import sha256
from typing import Any, Optional

from ...api.workloads import WorkloadKey
from ..cluster.loader import unassigned_pods
from ..cluster.node_set import NodeSet, node_numbers
from ..cluster.pod import Pod, PodInfo
from ..results.explain import Failure, Nomination
from ..results.replicas import Replica
from ..results.scheduler import UNKNOWN_PROFILE, Scheduler, SchedulingResult
from .evictions import Budget
from .quotas import Quotas
from .sequence import Simulation
from .successors import EVICTS_FROM_DEAD_NODE, WITH_SUCCESSOR, Fate, Owners, Reason, rejected

Order = Callable[[Pod], Any]
"""A sort key for the order in which pods arrive. It replaces their priority."""


class Queue:
    """The pods that wait for a node, in the order of their creation, and those that terminate.

    With another `order`, the ties between nodes are broken the other way, too.
    """

    def __init__(
        self, scheduler: Scheduler, owners: Owners, with_scores: bool = False, order: Optional[Order] = None
    ) -> None:
        self.scheduler, self.owners, self._order = scheduler, owners, order
        self.pending: dict[Pod, tuple[Replica, NodeSet]] = {}
        self.nominations: dict[Pod, Nomination] = {}  # of the pods that have preempted others
        self.successors: dict[Pod, Pod] = {}
        self.ended: dict[Pod, Fate] = {}  # the pods that get no successor
        self.failures: Counter[WorkloadKey] = Counter()  # the pods that each Job has lost
        self.events = 0  # grows with each change
        self.quotas = Quotas(scheduler.cluster)
        self._cluster = scheduler.cluster
        self._simulation = Simulation(scheduler, with_scores)
        self._terminating: dict[Pod, None] = {}
        self._unstoppable: list[Pod] = []  # deleted, but on a dead node
        self._preempted: set[Pod] = set()  # They keep their room until each pending pod has had its turn.
        self._on_lost_nodes: list[Pod] = []
        self._awaiting_deletion: dict[Pod, Fate] = {}
        self._uncreated: set[Pod] = set()  # the pending successors that `Owners.hold` may keep back
        self._healthy: dict[Budget, int] = {}  # where it may differ from the snapshot

    def add(self, replica: Replica, preferred: NodeSet = 0) -> None:
        """Create a pod. It gets one of the `preferred` nodes if it fits there."""
        self.pending[replica.pod] = replica, preferred
        owner = self.owners.of_manifests.get(replica.pod)
        self.quotas.request(replica.pod, owner.template.key if owner else None)
        self.events += 1

    def add_unassigned(self) -> None:
        """Add the Pending pods of the snapshot, which compete for the room, also for that of `remove_leaving`."""
        self.remove_leaving()
        for pod in sorted(unassigned_pods(self._cluster.snapshot, self._cluster.gates), key=str):
            if (pod.namespace, pod.name) not in self._cluster.pods.by_name:
                self.add(self.owners.successor(pod))

    def remove_leaving(self) -> None:
        """Remove the pods that terminate in the snapshot, if their kubelet will confirm their end."""
        for pod in [pod for pod, _number in self._cluster.pods if pod.terminating]:
            if self.owners.leaves_for_good(pod):
                self.discard(pod)

    def delete(self, pod: Pod) -> Pod:
        """Delete a pod, and return it as it terminates. On a node, it keeps its room until `finish_terminations`."""
        if self.pending.pop(pod, None):
            self.quotas.withdraw(pod)
        self.events += 1
        leaving = Pod(pod.name, pod.pod_info, pod.node_name, terminating=True, start_time=pod.start_time)
        number = self._cluster.pods.node_of(pod)
        if number is not None:
            self._cluster.remove(pod, number)
            self._cluster.place(leaving, number)
            if not pod.terminating:
                self._cluster.quotas.reserve(leaving, pod.pod_info)
            if self._cluster.unreachable >> number & 1:  # No kubelet confirms there that it has stopped.
                self._unstoppable.append(leaving)
            else:
                self._terminating[leaving] = None
        return leaving

    def discard(self, pod: Pod) -> None:
        """Remove a pod from its node, and free its room and its share of the quotas at once."""
        self._cluster.discard(pod)
        self._cluster.quotas.release(pod)

    def finish_terminations(self) -> None:
        """Remove the deleted pods from the nodes that respond. On the others, only their share of a quota ends."""
        for pod in self._terminating:
            self.discard(pod)
        self._terminating.clear()
        while self._unstoppable:
            self._cluster.quotas.release(self._unstoppable.pop())

    def replace(self, pod: Pod, is_lost: bool = False) -> Fate:
        """Create the successor of a pod that is gone, if it gets one."""
        owners, workload = self.owners, self.owners.workload(pod)
        fate = owners.fate(pod, is_lost, self.failures[workload] + 1)
        self._count(pod, -1)
        if workload[0] == "Job" and fate.reason is not Reason.ALREADY_REPLACED:
            self.failures[workload] += 1
        if fate.reason not in WITH_SUCCESSOR:
            self.ended[pod] = fate
            return fate
        replica = owners.successor(pod)
        new = self.successors[pod] = replica.pod
        if not (pod.ready or pod.terminating or pod in owners.of_manifests):
            new.ready = bool(self._cluster.with_names([pod.node_name]) & self._cluster.unreachable)
        if owners.webhooks.exist or owners.hold(new):  # A webhook may stop before the controller acts.
            self._uncreated.add(new)
        self.add(replica)
        return fate

    def lose(self, nodes: NodeSet) -> None:
        """Replace the pods of lost nodes. Unless these are deleted, too, the pods cannot stop before `release`."""
        cluster, lost = self._cluster, []
        self.reset_cycles()
        for number in node_numbers(nodes):
            for pod in sorted(cluster.pods.by_node[number], key=str):
                cluster.remove(pod, number)
                lost.append((pod, number))
        for pod, number in lost:
            fate = self.replace(pod, is_lost=True)
            if cluster.deleted >> number & 1:
                continue
            is_evicted = pod.terminating or not pod.pod_info.tolerates_forever(EVICTS_FROM_DEAD_NODE)
            self._on_lost_nodes.append(Pod(f"{pod.name} (lost)", pod.pod_info, terminating=is_evicted))
            cluster.place(self._on_lost_nodes[-1], number)
            if fate.reason is Reason.NODE_DELETION:
                self._awaiting_deletion[self.successors[pod]] = fate
        for pod, _number in sorted(lost, key=lambda each: _arrival(each[0].pod_info, nodes)):
            if successor := self.successors.get(pod):
                self.pending[successor] = self.pending.pop(successor)

    def release(self) -> None:
        """Remove the pods of the lost nodes, as the deletion of a Node or the taint out-of-service does."""
        for pod in self._on_lost_nodes:
            self._cluster.discard(pod)
        self._on_lost_nodes.clear()
        self._awaiting_deletion.clear()

    def reset_cycles(self) -> None:
        """Drop what is cached about the nodes. Call it after a cordon."""
        self._simulation.reset_cycles()

    def run(self) -> Iterator[SchedulingResult]:
        """Yield the result of each pod that gets a node, until none does. One that preempts has no `number`."""
        events = None
        while events != self.events:
            events = self.events
            failed: set[PodInfo] = set()
            for pod in sorted(self.pending, key=self._order or (lambda each: -each.pod_info.priority)):
                if self.hold(pod):
                    continue
                self.quotas.admit(pod)
                if pod.pod_info in failed:
                    continue
                result = self._simulation.schedule(*self.pending[pod], last_of_ties=self._order is not None)
                if result.number is not None:
                    yield result
                elif not (yield from self._preempt(result)):
                    failed.add(pod.pod_info)
                    continue
                del self.pending[pod]
                self._count(pod, 1)
                self.events += 1
                failed.clear()
            while self._preempted:
                self.discard(self._preempted.pop())

    def hold(self, pod: Pod) -> Optional[Fate]:
        """Return why a pending pod does not exist yet. Once nothing holds it, it does."""
        fate = self._awaiting_deletion.get(pod)
        if not fate and pod in self._uncreated and not (fate := self.owners.hold(pod)):
            self._uncreated.remove(pod)
        if not fate and (rejection := self.quotas.rejection(pod)):
            return rejected(rejection)
        return fate

    def attempt(self, pod: Pod) -> SchedulingResult:
        """Return the scheduling cycle of a pending pod, without placing it."""
        return self._simulation.attempt(self.pending[pod][0])

    def stranded(self) -> dict[Pod, Fate]:
        """After `run`, return why each pending successor has no node."""
        causes: dict[PodInfo, Fate] = {}
        stranded = {}
        for pod in filter(self.pending.__contains__, self.successors.values()):
            fate = self.hold(pod) or causes.get(pod.pod_info)
            if fate is None:
                fate = causes[pod.pod_info] = Fate(Reason.UNSCHEDULABLE, self.message(pod))
            stranded[pod] = fate
        return stranded

    def fate_of_pending(self, pod: Pod) -> Fate:
        """After `run`, return why one pod has no node."""
        return self.hold(pod) or Fate(Reason.UNSCHEDULABLE, self.message(pod))

    def message(self, pod: Pod) -> str:
        """After `run`, return what the scheduler says about a pending pod."""
        result = self.attempt(pod)
        return self.scheduler.waiting_reason(result.cycle) or self._failure(result).message

    def healthy(self, budget: Budget) -> int:
        """Return the number of ready pods of a budget."""
        return self._healthy.get(budget, budget.healthy)

    def _count(self, pod: Pod, delta: int) -> None:
        if pod.ready and not pod.terminating:
            for budget in self.owners.budgets(pod):
                self._healthy[budget] = self.healthy(budget) + delta

    def _failure(self, result: SchedulingResult) -> Failure:
        """Preemption spares the pods whose budgets allow no disruption at this moment."""
        if not self._healthy or result.replica.pod.pod_info.priority <= self._cluster.lowest_priority:
            return self.scheduler.failure(result)
        budgets = [
            stored._replace(disruptions_allowed=budget.disruptions_allowed(self.healthy(budget)))
            for stored, budget in zip(self.scheduler.budgets, self.owners.evictables[1])
        ]
        return self.scheduler.failure(result, budgets)

    def _preempt(self, result: SchedulingResult) -> Generator[SchedulingResult, None, bool]:
        """A pod whose victims are terminating anyway only waits for them."""
        pod, cluster = result.replica.pod, self._cluster
        if pod.pod_info.priority <= cluster.lowest_priority or not result.fit.resolvable & ~cluster.lost:
            return False
        failure = Failure() if self.scheduler.waiting_reason(result.cycle) else self._failure(result)
        nomination = failure.preemption
        leaving = self._terminating.keys() | self._preempted
        victims = [each for each in nomination.victims if each not in leaving] if nomination else []
        if not (nomination and victims) or cluster.with_names([nomination.node]) & cluster.lost:
            return False
        self.nominations[pod] = nomination._replace(victims=victims)
        yield result._replace(failure=failure._replace(preemption=self.nominations[pod]))
        self._preempted.update(map(self.delete, victims))
        self._simulation.evict(pod, nomination._replace(victims=()))
        for victim in sorted(victims, key=str):
            self.replace(victim)
        return True


def _arrival(info: PodInfo, lost: NodeSet) -> bytes:
    """Return a key that gives each loss its own order. The key reads what a pod asks for, and not its name."""
    counts = [0]
    if info.required_nodes:
        counts = [len(info.required_nodes)]
    # These rules can contain the name of the workload, so only their number counts.
    for rules in (info.tolerations, info.affinity, info.anti_affinity, info.spread, info.claim_names):
        counts.append(len(rules))
    shape = sorted(info.requests.items()), sorted(info.node_selector.items()), counts
    return sha256(f"{lost:x} {shape}".encode()).digest()


def doubt(result: SchedulingResult) -> Optional[Fate]:
    """Return what is not known about a pod that has got a node."""
    if result.cycle.profile is UNKNOWN_PROFILE:
        return Fate(Reason.UNKNOWN, f"the profile of the scheduler {result.cycle.pod_info.scheduler_name}")
    return (
        Fate(Reason.UNKNOWN, ", ".join(result.fit.missing)) if result.fit.unknown and not result.fit.feasible else None
    )
