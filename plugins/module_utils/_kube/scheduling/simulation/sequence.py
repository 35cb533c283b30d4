# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Schedule pods one after another, each on its best node (pkg/scheduler/schedule_one.go)."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache

from ...api.objects import mapping
from ...api.workloads import PodTemplateRef
from ..cluster.node_set import NodeSet, first_numbers, node_count, node_numbers
from ..cluster.volume_binder import assume_volumes
from ..filtering import FitResult, find_feasible_nodes
from ..framework import Profile
from ..results.replicas import Replica
from ..results.scheduler import Scheduler, SchedulingResult
from ..scoring import scores_by_node, select_node

MIN_FEASIBLE_NODES = 100
BLOCKED = "{pod} isn't created before {pending} is ready (podManagementPolicy OrderedReady)"


class Simulation:
    """Places pods in the cluster of a scheduler."""

    def __init__(self, scheduler: Scheduler, with_scores: bool = False) -> None:
        self._scheduler = scheduler
        self._cluster = scheduler.cluster
        self._with_scores = with_scores
        self._cycle_for = lru_cache(maxsize=100)(scheduler.new_cycle)  # equal replicas share a cycle and its caches
        self._next_start = 0

    def schedule_workload(self, template: PodTemplateRef) -> Iterator[SchedulingResult]:
        """Schedule every replica. A pending pod of an OrderedReady StatefulSet blocks its successors."""
        policy = mapping(template.owner.get("spec")).get("podManagementPolicy", "OrderedReady")
        pending = ""
        for replica in self._scheduler.replicas(template):
            if pending:
                reason = BLOCKED.format(pod=replica.pod.name, pending=pending)
                yield SchedulingResult(replica, self._cycle_for(replica.pod.pod_info), FitResult(), blocked=reason)
                continue
            result = self.schedule(replica)
            yield result
            if result.number is None and template.kind == "StatefulSet" and policy == "OrderedReady":
                pending = replica.pod.name

    def schedule(self, replica: Replica) -> SchedulingResult:
        """Place a pod on its best node, if any, and bind its claims. It replaces a pod of the same name."""
        cluster, pod = self._cluster, replica.pod
        cluster.remove_existing(pod)
        cluster.storage.add_future_claims(replica.claims)
        cycle = self._cycle_for(pod.pod_info)
        fit = find_feasible_nodes(cycle)
        fit = fit._replace(feasible=fit.feasible & ~cluster.lost)
        if not fit.feasible or self._scheduler.waiting_reason(cycle):
            return SchedulingResult(replica, cycle, fit)
        scores = scores_by_node(cycle, list(node_numbers(fit.feasible))) if self._with_scores else None
        numbers = self._nodes_to_score(cycle.profile, fit.feasible)
        number = numbers[0] if len(numbers) == 1 else select_node(cycle, numbers)
        if pod.pod_info.claim_names:
            assume_volumes(cluster, pod.pod_info, number)
        cluster.place(pod, number)
        return SchedulingResult(replica, cycle, fit, number, scores)

    def _nodes_to_score(self, profile: Profile, feasible: NodeSet) -> list[int]:
        """Return the first feasible nodes after the previous search (numFeasibleNodesToFind, nextStartNodeIndex)."""
        total = len(self._cluster.nodes)
        percentage = profile.percentage_of_nodes or max(50 - total // 125, 5)
        limit = max(total * percentage // 100, MIN_FEASIBLE_NODES)
        if node_count(feasible) <= limit:
            return first_numbers(feasible, 0, total)
        numbers = first_numbers(feasible, self._next_start, limit)
        if len(numbers) < limit:
            numbers += first_numbers(feasible, 0, limit - len(numbers))
        self._next_start = (numbers[-1] + 1) % total
        return numbers
