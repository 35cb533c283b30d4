# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prove that the pods of absent nodes get other nodes in any order, so that their loss needs no simulation.

A pod stays Pending only if the other displaced pods fill every node that it may use. The bound adds up what these
nodes have free, and compares that with all that the other pods request. It holds whichever nodes the scheduler picks,
and also if the nodes go one after the other.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from functools import cached_property
from typing import NamedTuple, Optional

from ...api.workloads import WorkloadKey
from ..cluster.cache import Cluster
from ..cluster.node_set import NodeSet, node_count, node_numbers
from ..cluster.pod import Pod, PodInfo
from ..results.scheduler import Scheduler
from ..simulation.successors import WITH_SUCCESSOR, Owners, Reason
from ..simulation.survival import ANY_RISK, Risk
from .choices import Absence, Choices, reach

_UNIT = 1 << 80  # Shares are integers, so that no rounding decides.


class _Displaced(NamedTuple):
    """A pod whose controller would replace it."""

    pod: Pod
    workload: WorkloadKey
    successor: PodInfo
    reach: NodeSet
    is_created: bool  # Nothing keeps the controller from creating the successor, apart from the retries of a Job.


class _Scale:
    """Expresses pods and nodes in one number: a pod by its largest share of a resource, a node by its smallest."""

    def __init__(self, cluster: Cluster, resources: Iterable[str]) -> None:
        slots = [max(amount, 0) for amount in cluster.free_slots.amounts]
        free = {name: [max(amount, 0) for amount in cluster.free(name).amounts] for name in resources}
        self._slot = _UNIT // (sum(slots) + 1)
        self._units = {name: _UNIT // (sum(amounts) + 1) for name, amounts in free.items()}
        shares = ([amount * self._units[name] for amount in amounts] for name, amounts in free.items())
        rooms = map(min, zip([amount * self._slot for amount in slots], *shares))
        self.rooms = sorted(((room, 1 << number) for number, room in enumerate(rooms)), reverse=True)
        self._weights: dict[PodInfo, int] = {}

    def weight(self, pod_info: PodInfo) -> int:
        if pod_info not in self._weights:
            shares = (pod_info.requests.get(name, 0) * unit for name, unit in self._units.items())
            self._weights[pod_info] = max([self._slot, *shares])
        return self._weights[pod_info]


class Headroom:
    """The bound for one state of a cluster. It reads the cluster on demand, so each call needs that state.

    It reuses what still holds of an `earlier` bound, which has seen the cluster before a removal.
    """

    def __init__(self, scheduler: Scheduler, owners: Owners, earlier: Optional[Headroom] = None) -> None:
        self.effort = 0  # the number of pods that it has bounded
        self._scheduler, self._cluster, self._owners = scheduler, scheduler.cluster, owners
        self._reach: dict[PodInfo, NodeSet] = earlier._reach if earlier else {}  # Fewer nodes never extend it.
        self._earlier = earlier
        self._by_node: dict[int, list[_Displaced]] = {}
        self._irregular: NodeSet = 0  # A successor has other labels or anti-affinity terms than its predecessor.
        self._choices: dict[PodInfo, Choices] = {}
        self._scales: dict[frozenset[str], _Scale] = {}
        self._loads: dict[tuple[_Scale, NodeSet], dict[NodeSet, tuple[int, int]]] = {}
        self._heaviest: dict[_Scale, tuple[int, int]] = {}
        self._unproven: dict[Absence, list[_Displaced]] = {}

    def risk(self, lost: NodeSet, workloads: Optional[Collection[WorkloadKey]] = None) -> Risk:
        """Return what the loss of these nodes can do. If only some `workloads` are in doubt, it checks only these."""
        pods = [each for each in self._displaced(lost) if workloads is None or each.workload in workloads]
        risk = self._risk(lost, pods)
        return risk._replace(may_wait=risk.may_wait or any(self._choices_of(each.successor).may_wait for each in pods))

    def risk_after_removal(self, removed: NodeSet, lost: NodeSet) -> Risk:
        """Return what a removal and a later loss can do. Most pods are proven once, for any other such nodes."""
        pods = [*self._unproven_beside(removed, node_count(lost)), *self._unproven_beside(lost, node_count(removed))]
        return self._risk(removed | lost, pods)

    def fits(self, pod_info: PodInfo, count: int, removed: NodeSet = 0) -> bool:
        """Return whether more replicas are certain to get a node after a removal."""
        self._displaced(removed)
        return not removed & self._irregular and self._gets_node(pod_info, Absence(removed, added=count))

    def _risk(self, absent: NodeSet, pods: Iterable[_Displaced]) -> Risk:
        if absent & (self._webhooks | self._irregular):
            return ANY_RISK
        absence = Absence(absent)
        doubtful = [each for each in pods if not self._returns(each, absence)]
        if not doubtful:
            return Risk({}, ())
        movable = [each for each in doubtful if each.reach & ~absent]
        if any(each.successor.priority > self._cluster.lowest_priority for each in movable):
            return ANY_RISK  # It may preempt any pod.
        counts = Counter(each.workload for each in self._displaced(absent))
        return Risk({each.workload: counts[each.workload] for each in doubtful}, {each.workload for each in movable})

    def _unproven_beside(self, nodes: NodeSet, more: int) -> list[_Displaced]:
        absence = Absence(nodes, more)
        if absence not in self._unproven:
            self._unproven[absence] = [each for each in self._displaced(nodes) if not self._returns(each, absence)]
        return self._unproven[absence]

    def _returns(self, displaced: _Displaced, absence: Absence) -> bool:
        if displaced.workload[0] == "Job":  # A pod can be displaced twice, and each time costs a retry.
            nodes = self._cluster.all_nodes if absence.more else absence.nodes
            failures = 2 * self._job_pods(displaced.workload, nodes)
            if self._owners.fate(displaced.pod, True, failures).reason not in WITH_SUCCESSOR:
                return False
        return displaced.is_created and self._gets_node(displaced.successor, absence)

    def _job_pods(self, job: WorkloadKey, nodes: NodeSet) -> int:
        if nodes == self._cluster.all_nodes:
            return self._sizes[job]
        return sum(each.workload == job for each in self._displaced(nodes))

    @cached_property
    def _webhooks(self) -> NodeSet:
        return self._owners.webhooks.nodes()

    @cached_property
    def _quota_risks(self) -> set[str]:
        return self._earlier._quota_risks if self._earlier else self._owners.quota_risks()

    @cached_property
    def _sizes(self) -> Mapping[WorkloadKey, int]:
        return Counter(each.workload for each in self._displaced(self._cluster.all_nodes))

    def _gets_node(self, pod_info: PodInfo, absence: Absence) -> bool:
        self.effort += 1
        scale = self._scale(pod_info)
        weight, own_reach = scale.weight(pod_info), self._reach_of(pod_info)
        count, load = absence.added, absence.added * weight
        for nodes, (their_count, their_load) in self._load(scale, absence.nodes).items():
            if nodes & own_reach & ~absence.nodes:
                count, load = count + their_count, load + their_load
        if absence.more:
            most_pods, most_load = self._most(scale)
            count, load = count + absence.more * most_pods, load + absence.more * most_load
        return any(
            all(
                node_count(group) >= absence.more + count or _lasts(scale, group, absence.more + rivals, weight, load)
                for group in groups
            )
            for groups, rivals in self._choices_of(pod_info).offers(absence)
            if all(groups)
        )

    def _load(self, scale: _Scale, nodes: NodeSet) -> dict[NodeSet, tuple[int, int]]:
        """Return the number and the weight of the pods of some nodes, by the nodes that these pods could get."""
        if (scale, nodes) not in self._loads:
            loads = self._loads[scale, nodes] = {}
            for each in self._displaced(nodes):
                count, load = loads.get(each.reach, (0, 0))
                loads[each.reach] = count + 1, load + scale.weight(each.successor)
        return self._loads[scale, nodes]

    def _most(self, scale: _Scale) -> tuple[int, int]:
        """Return the largest number of pods on one node, and the largest weight."""
        if scale not in self._heaviest:
            nodes = [self._displaced(1 << number) for number in range(len(self._cluster.nodes))]
            weights = (sum(scale.weight(each.successor) for each in pods) for pods in nodes)
            self._heaviest[scale] = max(map(len, nodes)), max(weights)
        return self._heaviest[scale]

    def _displaced(self, nodes: NodeSet) -> list[_Displaced]:
        pods = []
        for number in node_numbers(nodes):
            if number not in self._by_node:
                self._by_node[number] = list(self._read_node(number))
            pods += self._by_node[number]
        return pods

    def _read_node(self, number: int) -> Iterator[_Displaced]:
        owners = self._owners
        for pod in self._cluster.pods.by_node[number]:
            reason = owners.fate(pod, is_lost=True).reason
            if reason not in (*WITH_SUCCESSOR, Reason.JOB_FAILS, Reason.REJECTED):
                continue
            successor = owners.successor(pod).pod
            old, new = pod.pod_info, successor.pod_info
            if (old.labels, old.anti_affinity, old.ports) != (new.labels, new.anti_affinity, new.ports):
                self._irregular |= 1 << number
            is_created = reason in WITH_SUCCESSOR and not (owners.hold(successor) or pod.namespace in self._quota_risks)
            yield _Displaced(pod, owners.workload(pod), new, self._reach_of(new), is_created)

    def _reach_of(self, pod_info: PodInfo) -> NodeSet:
        if pod_info not in self._reach:
            self._reach[pod_info] = reach(self._scheduler.new_cycle(pod_info))
        return self._reach[pod_info]

    def _choices_of(self, pod_info: PodInfo) -> Choices:
        if pod_info not in self._choices:
            self._choices[pod_info] = Choices(self._scheduler, pod_info)
        return self._choices[pod_info]

    def _scale(self, pod_info: PodInfo) -> _Scale:
        resources = frozenset(pod_info.requests)
        if resources not in self._scales:
            self._scales[resources] = _Scale(self._cluster, resources)
        return self._scales[resources]


def _lasts(scale: _Scale, group: NodeSet, closed: int, weight: int, load: int) -> bool:
    """Return whether a pod finds a node of the group, even without the `closed` emptiest ones.

    `load` includes its own `weight`. To keep it off a node, other pods need more than the node has free beside it.
    """
    left = load - weight
    for room, node in scale.rooms:
        if not group & node:
            continue
        if closed:
            closed -= 1
            continue
        if room < weight:
            return False
        left -= room - weight
        if left <= 0:
            return True
    return False
