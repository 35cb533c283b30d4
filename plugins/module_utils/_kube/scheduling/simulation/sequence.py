# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Schedule pods one after another, each on its best node (pkg/scheduler/schedule_one.go)."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator
from functools import lru_cache
from typing import Optional

from ...api.objects import mapping
from ...api.workloads import PodTemplateRef
from ..cluster.node_set import NodeSet, first_numbers, node_count, node_numbers
from ..cluster.pod import Pod, PodInfo
from ..cluster.volume_binder import assume_volumes
from ..cluster.volume_controller import create_claims
from ..filtering import FitResult, find_feasible_nodes
from ..framework import CycleState, Profile
from ..results.explain import Nomination
from ..results.replicas import Replica
from ..results.scheduler import Scheduler, SchedulingResult
from ..results.startup import check_startup
from ..scoring import scores_by_node, select_node

MIN_FEASIBLE_NODES = 100
BLOCKED = "{pod} isn't created before {pending} is ready (podManagementPolicy OrderedReady)"


class Simulation:
    """Places pods in the cluster of a scheduler."""

    def __init__(self, scheduler: Scheduler, with_scores: bool = False) -> None:
        self._scheduler = scheduler
        self._cluster = scheduler.cluster
        self._with_scores = with_scores
        self._cycle_for = lru_cache(maxsize=100)(self._new_cycle)  # equal replicas share a cycle and its caches
        self._group_scores: Callable[[Hashable], dict[int, int]] = lru_cache(maxsize=100)(lambda _key: {})
        self._next_start = 0

    def reset_cycles(self) -> None:
        """Drop what the cycles have cached about the nodes. Call it after a cordon or a loss."""
        self._cycle_for.cache_clear()

    def schedule_workload(self, template: PodTemplateRef) -> Iterator[SchedulingResult]:
        """Schedule every replica, without preemption."""
        return self.schedule_all(self._scheduler.replicas(template), is_ordered(template))

    def schedule_all(self, replicas: Iterable[Replica], in_order: bool) -> Iterator[SchedulingResult]:
        """Schedule some replicas. With `in_order`, a pending one blocks its successors."""
        pending = ""
        for replica in replicas:
            if pending:
                reason = BLOCKED.format(pod=replica.pod.name, pending=pending)
                yield SchedulingResult(replica, self._cycle_for(replica.pod.pod_info), FitResult(), blocked=reason)
                continue
            result = self.schedule(replica)
            yield result
            if result.number is None and in_order:
                pending = replica.pod.name

    def schedule(self, replica: Replica, preferred: NodeSet = 0, last_of_ties: bool = False) -> SchedulingResult:
        """Place a pod on its best node, if any, and bind its claims. It replaces a pod of the same name.

        A pod that depends on unknown objects takes room, too: it can run only if they let it.
        """
        cluster, pod = self._cluster, replica.pod
        cluster.remove_existing(pod)
        result = self.attempt(replica)
        cycle, fit = result.cycle, result.fit
        usable = fit.feasible or fit.unknown
        if not usable or self._scheduler.waiting_reason(cycle):
            return result
        scores = scores_by_node(cycle, list(node_numbers(fit.feasible))) if self._with_scores else None
        numbers = self._nodes_to_score(cycle.profile, usable & preferred or usable & ~cluster.future or usable)
        number = numbers[0] if len(numbers) == 1 else select_node(cycle, numbers[::-1] if last_of_ties else numbers)
        self._place(pod, number)
        return SchedulingResult(replica, cycle, fit, number, scores)

    def attempt(self, replica: Replica) -> SchedulingResult:
        """Create the claims of a pod, and find the nodes that can take it."""
        cluster, cycle = self._cluster, self._cycle_for(replica.pod.pod_info)
        create_claims(cluster.storage, replica.claims)
        fit = check_startup(cycle, find_feasible_nodes(cycle))
        if cluster.lost:
            fit = fit._replace(feasible=fit.feasible & ~cluster.lost, unknown=fit.unknown & ~cluster.lost)
        return SchedulingResult(replica, cycle, fit)

    def preempt(self, result: SchedulingResult) -> Optional[Nomination]:
        """Place a pod without a feasible node by evicting pods of lower priority, if that helps."""
        if self._scheduler.waiting_reason(result.cycle):
            return None
        nomination = self._scheduler.failure(result).preemption
        if nomination:
            self.evict(result.replica.pod, nomination)
        return nomination

    def evict(self, pod: Pod, nomination: Nomination) -> None:
        """Remove the victims of a pod, and place it."""
        number = self._cluster.number[nomination.node]
        for victim in nomination.victims:
            self._cluster.remove(victim, number)
        self._place(pod, number)

    def _new_cycle(self, pod_info: PodInfo) -> CycleState:
        """Pods with the same profile and requests share the scores of the `is_local` plugins."""
        cycle = self._scheduler.new_cycle(pod_info)
        requests = (tuple(each.items()) for each in (pod_info.requests, pod_info.incoming_requests))
        cycle.group_scores = self._group_scores((id(cycle.profile), *requests))
        return cycle

    def _place(self, pod: Pod, number: int) -> None:
        if pod.pod_info.claim_names:
            assume_volumes(self._cluster, pod.pod_info, number)
        self._cluster.place(pod, number)

    def _nodes_to_score(self, profile: Profile, feasible: NodeSet) -> list[int]:
        """Return the first feasible nodes after the previous search (numFeasibleNodesToFind, nextStartNodeIndex)."""
        total = len(self._cluster.nodes)
        limit = _scored_nodes(profile, total)
        if node_count(feasible) <= limit:
            return first_numbers(feasible, 0, total)
        numbers = first_numbers(feasible, self._next_start, limit)
        if len(numbers) < limit:
            numbers += first_numbers(feasible, 0, limit - len(numbers))
        self._next_start = (numbers[-1] + 1) % total
        return numbers


def is_ordered(template: PodTemplateRef) -> bool:
    """Return whether the controller creates a pod only after the previous one is ready."""
    policy = mapping(template.owner.get("spec")).get("podManagementPolicy", "OrderedReady")
    return template.kind == "StatefulSet" and policy == "OrderedReady"


def possible_nodes(cycle: CycleState, feasible: NodeSet) -> NodeSet:
    """Return every node that the real scheduler may select: those with the highest score, as it breaks ties at random.

    In a large cluster, it scores only a part of the feasible nodes, which no snapshot shows. Then all are possible.
    """
    if not 1 < node_count(feasible) <= _scored_nodes(cycle.profile, len(cycle.cluster.nodes)):
        return feasible
    totals = {
        name: sum(scores.values()) for name, scores in scores_by_node(cycle, list(node_numbers(feasible))).items()
    }
    highest = max(totals.values())
    return cycle.cluster.with_names(name for name, total in totals.items() if total == highest)


def _scored_nodes(profile: Profile, total: int) -> int:
    percentage = profile.percentage_of_nodes or max(50 - total // 125, 5)
    return max(total * percentage // 100, MIN_FEASIBLE_NODES)
