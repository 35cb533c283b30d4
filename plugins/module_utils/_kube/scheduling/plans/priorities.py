# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the lowest priority with which a pod preempts only pods that start again elsewhere."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple, Optional

from ...api.objects import field_at, int_or_default
from ..cluster.node_set import NodeSet, node_names, node_numbers
from ..cluster.pod import Pod, PodInfo
from ..results.preemption import Candidate, possible_candidates
from ..simulation.sequence import possible_nodes
from .moves import Move
from .outcomes import MAX_PLACED, Effort, Outcomes, SearchTooLong, may_preempt, rivals
from .running import RunningCluster

HIGHEST_USER_PRIORITY = 1_000_000_000  # pkg/apis/scheduling/types.go
MAX_LEVELS = 3
_STEP = 1000


class PriorityClass(NamedTuple):
    """A class of the cluster, or one that has to be created."""

    name: str
    value: int
    is_new: bool = False


class Preemption(NamedTuple):
    """With this class, the pod gets one of the `nodes`. `victims` are all possible ones, and `example` one outcome."""

    priority_class: PriorityClass
    nodes: list[str]
    victims: list[Move]
    example: Sequence[Pod]


def harmless_preemption(running: RunningCluster, pod: Pod, effort: Effort) -> Optional[Preemption]:
    """Return the lowest class with which each possible victim may move, and finds a node. Raise SearchTooLong.

    The other pods of the workload get the class, too, and their preemptions overlap in ways that nothing predicts. So
    only a DaemonSet, whose pods each have their own node, may have further pods, now or later.
    """
    workload = running.workload_of(pod)
    siblings = [other for other in running.workloads.get(workload, ()) if other.name != pod.name]
    replicas = int_or_default(field_at(running.document(*workload), "spec.replicas"))
    if workload[0] != "DaemonSet" and (siblings or replicas > 1):
        return None
    pending = [running.successor(other) for other in siblings if not other.node_name]
    for priority_class in _classes(running, pod.pod_info):
        changes = {"priority": priority_class.value, "preemptionPolicy": "PreemptLowerPriority"}
        raised = [
            Pod(old.name, replace(old.pod_info, spec={**old.pod_info.spec, **changes})) for old in (pod, *pending)
        ]
        preemptions = _Preemptions(running, raised, effort)
        if preemptions.are_harmless(0, []) and preemptions.nodes:
            names, landings = running.cluster.names, preemptions.landings.items()
            moves = [Move(old, running.workload_of(old), sorted(node_names(nodes, names))) for old, nodes in landings]
            nodes = sorted(node_names(preemptions.nodes, names))
            return Preemption(priority_class, nodes, moves, preemptions.examples[running.cluster.number[nodes[0]]])
    return None


def _classes(running: RunningCluster, pod_info: PodInfo) -> Iterator[PriorityClass]:
    """Yield a class just above each of the lowest priorities that are in the way."""
    cluster = running.cluster
    existing = sorted(
        (int_or_default(document.get("value")), name)
        for name, document in cluster.snapshot.by_name("PriorityClass").items()
        if document.get("preemptionPolicy") != "Never" and not name.startswith("system-")
    )
    numbers = node_numbers(running.fit(pod_info)[1].resolvable)
    levels = {pod.pod_info.priority for number in numbers for pod in cluster.pods.by_node[number]}
    in_the_way = sorted(level for level in levels if pod_info.priority <= level <= HIGHEST_USER_PRIORITY - _STEP)
    classes = []
    for level in in_the_way[:MAX_LEVELS]:
        new = PriorityClass(f"priority-{level + _STEP}", level + _STEP, is_new=True)
        classes.append(next((PriorityClass(name, value) for value, name in existing if value > level), new))
    return iter(dict.fromkeys(classes))


class _Preemptions:
    """Follows each node and each set of victims that the scheduler may select for each raised pod."""

    def __init__(self, running: RunningCluster, raised: Sequence[Pod], effort: Effort) -> None:
        self._running, self._cluster, self._raised, self._effort = running, running.cluster, raised, effort
        self.nodes: NodeSet = 0  # of the first raised pod
        self.landings: dict[Pod, NodeSet] = {}  # by victim
        self.examples: dict[int, Sequence[Pod]] = {}  # the first victims of the first raised pod, by node

    def are_harmless(self, index: int, victims: Sequence[Pod]) -> bool:
        """Place the raised pods from the index on, and then the replacements of all victims."""
        if index == len(self._raised):
            return self._victims_land(victims)
        if index == MAX_PLACED:
            raise SearchTooLong
        running, pod = self._running, self._raised[index]
        cycle, fit = running.fit(pod.pod_info)
        self._effort.spend()
        candidates = [Candidate(number, [], 0) for number in node_numbers(possible_nodes(cycle, fit.feasible))]
        if not candidates and may_preempt(running, cycle):
            candidates = possible_candidates(cycle, fit, running.scheduler.budgets, self._effort.spend)
        for number, own, _violations in candidates:
            if not index:
                self.nodes |= 1 << number
                self.examples.setdefault(number, own)
            with self._cluster.dry_run():
                for victim in own:
                    self._cluster.discard(victim)
                self._cluster.place(pod, number)
                if not self.are_harmless(index + 1, [*victims, *own]):
                    return False
        return bool(candidates) or (index > 0 and self.are_harmless(index + 1, victims))

    def _victims_land(self, victims: Sequence[Pod]) -> bool:
        running, first = self._running, self._raised[0]
        if any(map(running.stays_because, victims)) or not _keeps_workloads(running, victims):
            return False
        workload = running.workload_of(first)
        # A nomination reserves the room only against pods of the same or a lower priority.
        others = [pod for pod in running.pending if running.workload_of(pod) != workload]
        if any(pod.pod_info.priority > first.pod_info.priority for pod in others):
            return False
        waiting = tuple(pod for pod in rivals(running, victims, self._effort) if running.workload_of(pod) != workload)
        successors, outcomes = tuple(map(running.successor, victims)), Outcomes(running, self._effort)
        if not outcomes.hold((), successors, waiting, lambda _rest: True):
            return False
        for victim, successor in zip(victims, successors):
            self.landings[victim] = self.landings.get(victim, 0) | outcomes.landings[successor]
        return True


def _keeps_workloads(running: RunningCluster, victims: Sequence[Pod]) -> bool:
    """All victims stop at once, and preemption ignores a budget if it has to. Each workload must keep a ready pod."""
    losses = Counter(budget for own in map(running.evictable, victims) if own for budget in own.budgets)
    if any(count > budget.disruptions_allowed(budget.healthy) for budget, count in losses.items()):
        return False
    return all(
        any(other.ready and other.node_name and other not in victims for other in running.workloads[workload])
        for workload in map(running.workload_of, victims)
    )
