# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the moves that spread the replicas of a workload over nodes and zones."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import partial
from typing import Optional

from ...api.workloads import WorkloadKey
from ..cluster.node_index import NODE_NAME
from ..cluster.node_set import node_numbers
from ..cluster.pod import Pod
from .moves import Move, confirm_moves
from .outcomes import Effort
from .running import RunningCluster

ZONE = "topology.kubernetes.io/zone"


def spreading_moves(running: RunningCluster, workload: WorkloadKey, limit: Optional[int] = None) -> list[Move]:
    """Return moves, each of which evens out the replicas over nodes or zones, and makes neither less even.

    So the moves come to an end, and an even workload gets none. The first move is confirmed for the cluster as it is.
    Each later one assumes the first target of the moves before it: plan again after a real move. Raise SearchTooLong
    if a move cannot be decided.
    """
    cluster, moves = running.cluster, list[Move]()
    replicas = [pod for pod in running.workloads.get(workload, ()) if cluster.pods.node_of(pod) is not None]
    if any(_wants_company(running, pod) for pod in replicas[:1]):
        return []
    with cluster.dry_run():
        while len(moves) != limit and (move := next(_moves(running, replicas), None)):
            moves.append(move)
            successor = running.successor(move.pod)
            cluster.discard(move.pod)
            cluster.place(successor, cluster.number[move.targets[0]])
            replicas[replicas.index(move.pod)] = successor
    return moves


def crowded_replicas(running: RunningCluster, replicas: Sequence[Pod]) -> Iterator[tuple[Pod, frozenset[int]]]:
    """Yield the replicas for which a better node exists, with these nodes, and those of the fullest node first."""
    cluster = running.cluster
    numbers = {pod: number for pod in replicas if (number := cluster.pods.node_of(pod)) is not None}
    domains = [cluster.values(NODE_NAME), cluster.values(ZONE)]
    counts = [Counter(values[number] for number in numbers.values()) for values in domains]

    def is_better(source: int, target: int) -> bool:
        """A difference of 1 only swaps the counts of two domains."""
        differences = [
            count[values[source]] - count[values[target]]
            for values, count in zip(domains, counts)
            if values[source] != values[target] and None not in (values[source], values[target])
        ]
        return bool(differences) and min(differences) >= 1 and max(differences) >= 2

    for pod in sorted(numbers, key=lambda pod: (-counts[0][cluster.names[numbers[pod]]], str(pod))):
        cycle = running.scheduler.new_cycle(running.successor(pod).pod_info)
        usable = cycle.selected_nodes & ~cycle.untolerated_nodes & ~cluster.cordoned
        if better := frozenset(filter(partial(is_better, numbers[pod]), node_numbers(usable))):
            yield pod, better


def _moves(running: RunningCluster, replicas: Sequence[Pod]) -> Iterator[Move]:
    effort, tried = Effort(), set()
    for pod, better in crowded_replicas(running, replicas):
        is_movable = not running.stays_because(pod) and not running.is_only_replica(pod)
        if is_movable and (pod.pod_info, pod.node_name) not in tried:
            tried.add((pod.pod_info, pod.node_name))
            if confirmed := confirm_moves(running, [pod], effort, is_wanted=better.__contains__):
                yield confirmed.moves[0]


def _wants_company(running: RunningCluster, pod: Pod) -> bool:
    """Return whether the replicas prefer to be together."""
    terms = (term for _weight, term in pod.pod_info.preferred_affinity)
    return any(running.cluster.matcher([term]).selects(pod.pod_info) for term in terms)
