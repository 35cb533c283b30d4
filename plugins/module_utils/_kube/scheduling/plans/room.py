# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the fewest running pods whose moves make room for a Pending pod."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property
from itertools import combinations
from typing import Optional

from ..cluster.node_set import node_numbers
from ..cluster.pod import Pod, PodInfo
from ..results.details import shortages
from .moves import Confirmed, confirm_moves
from .obstacles import related_pods
from .outcomes import Effort
from .running import RunningCluster

MAX_MOVES = 4


def fewest_moves(running: RunningCluster, pod: Pod, effort: Effort, with_only_replicas: bool) -> Optional[Confirmed]:
    """Return the fewest moves after which a Pending pod gets a node, or None if `MAX_MOVES` are not enough.

    Each moved pod needs a node that has room for it already. Only `with_only_replicas` may a workload lose its last
    ready pod for the time of its move. Raise SearchTooLong if the effort is used up.
    """
    search = _Search(running, pod, effort, with_only_replicas)
    for count in range(1, MAX_MOVES + 1):
        for evicted in search.candidates(count):
            if confirmed := confirm_moves(running, evicted, effort, pod):
                return confirmed
    return None


class _Search:
    """Proposes sets of pods. Arithmetic and one run of the filters sort out most of them."""

    def __init__(self, running: RunningCluster, pod: Pod, effort: Effort, with_only_replicas: bool) -> None:
        self._running, self._cluster, self._effort = running, running.cluster, effort
        self._pod_info, self._with_only_replicas = pod.pod_info, with_only_replicas
        self._cycle, self._fit = running.fit(pod.pod_info)
        self._has_other_node: dict[tuple[PodInfo, str], bool] = {}
        self._movable_on: dict[int, list[Pod]] = {}

    def candidates(self, count: int) -> Iterator[Sequence[Pod]]:
        """Yield the sets of `count` pods, on the nodes that lack the least first."""
        seen: set[frozenset[Pod]] = set()
        if count == 1:  # Such a pod may help by its arrival: as the partner of an affinity, or in an empty domain.
            seen.update(frozenset([pod]) for pod in self._related)
            yield from ([pod] for pod in self._related)
        for number, lacking in self._targets:
            if not self._may_cover(self._cluster.pods.by_node[number], count, number, lacking):
                continue  # That is much cheaper than to find out which pods can move.
            pods = list(dict.fromkeys([*self._movable(number), *self._related]))
            if not self._may_cover(pods, count, number, lacking):
                continue
            for index, evicted in enumerate(combinations(pods, count)):
                self._effort.spend(index % 50 == 49)
                if frozenset(evicted) not in seen and self._may_cover(evicted, count, number, lacking):
                    seen.add(frozenset(evicted))
                    if self._fits_without(evicted):
                        yield evicted[::-1]  # The largest pod has the fewest nodes to choose from.

    @cached_property
    def _targets(self) -> list[tuple[int, dict[str, int]]]:
        """The nodes that reject the pod because of other pods, each with the amounts that it lacks."""
        requests, targets = self._pod_info.requests, []
        for number in node_numbers(self._fit.resolvable):
            free = shortages(self._cycle, number)
            targets.append((number, {resource: requests[resource] - amount for resource, amount in free.items()}))
        return sorted(targets, key=lambda target: sum(amount / requests[name] for name, amount in target[1].items()))

    @cached_property
    def _related(self) -> list[Pod]:
        return [pod for pod in sorted(related_pods(self._cycle), key=self._cost) if self._can_move(pod)]

    def _movable(self, number: int) -> list[Pod]:
        if number not in self._movable_on:
            pods = sorted(self._cluster.pods.by_node[number], key=self._cost)
            self._movable_on[number] = list(filter(self._can_move, pods))
        return self._movable_on[number]

    def _cost(self, pod: Pod) -> tuple[bool, float, str]:
        """A pod without volumes moves faster, and a small one finds room more easily."""
        requests = self._pod_info.requests
        size = sum(pod.pod_info.requests.get(name, 0) / amount for name, amount in requests.items() if amount > 0)
        return bool(pod.pod_info.claim_names), size, str(pod)

    def _can_move(self, pod: Pod) -> bool:
        running = self._running
        if not self._fits_elsewhere(pod) or running.stays_because(pod):
            return False
        return self._with_only_replicas or not running.is_only_replica(pod)

    def _fits_elsewhere(self, pod: Pod) -> bool:
        """Only resources count here, because the cordon and the pod's own absence change what other filters say."""
        pod_info = self._running.successor(pod).pod_info
        cluster, key = self._cluster, (pod_info, pod.node_name)
        if key not in self._has_other_node:
            nodes = cluster.all_nodes & ~cluster.with_names([pod.node_name]) & ~cluster.free_slots.below(1)
            for resource, amount in pod_info.requests.items():
                nodes &= ~cluster.free(resource).below(amount) if amount > 0 else nodes
            if nodes:
                cycle = self._running.scheduler.new_cycle(pod_info)
                nodes &= cycle.selected_nodes & ~cycle.untolerated_nodes
            self._has_other_node[key] = bool(nodes)
        return self._has_other_node[key]

    def _may_cover(self, pods: Iterable[Pod], count: int, number: int, lacking: dict[str, int]) -> bool:
        """Return whether `count` of the pods may free the lacking amounts on a node."""
        own = [pod.pod_info.requests for pod in pods if pod.node_name == self._cluster.names[number]]
        return all(
            sum(sorted((requests.get(resource, 0) for requests in own), reverse=True)[:count]) >= amount
            for resource, amount in lacking.items()
        )

    def _fits_without(self, evicted: Sequence[Pod]) -> bool:
        self._effort.spend()
        with self._cluster.dry_run():
            for pod in evicted:
                self._cluster.discard(pod)
            return bool(self._running.fit(self._pod_info)[1].feasible)
