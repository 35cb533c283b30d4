# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Move running pods, one at a time: cordon, evict, wait for the replacement, and uncordon.

The nodes that the pods leave stay cordoned until the last move has ended. Otherwise a replacement could return, or
another pod could take a part of the room. If the scheduler may select a node that spoils the plan, that node is
cordoned for the one move. If another pod could take the room, a Pending pod that tolerates cordons, like that of a
DaemonSet, gets it before the last ones are lifted.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import NamedTuple, Optional

from ...api.workloads import WorkloadKey
from ..cluster.node_index import CORDON
from ..cluster.node_set import NodeSet, node_count, node_names
from ..cluster.pod import Pod
from .outcomes import Effort, Outcomes, Pods, is_node_local, rivals, terminate
from .running import RunningCluster

MAX_CORDONS = 20
MAX_NAMES = 3
_FEW_NODES = 16  # From here on, it pays to prove that the ties do not matter.


class Move(NamedTuple):
    """The eviction of one pod. Its replacement gets one of the `targets`, while the `cordons` are cordoned."""

    pod: Pod
    workload: WorkloadKey
    targets: Sequence[str]
    cordons: Sequence[str] = ()
    is_only_replica: bool = False

    @property
    def text(self) -> str:
        outage = " (its workload is down meanwhile)" if self.is_only_replica else ""
        return f"{self.pod} from {self.pod.node_name} to {any_of(self.targets)}{outage}"


class Confirmed(NamedTuple):
    """Moves that hold in every outcome, and the nodes on which the Pending pod may then run."""

    moves: list[Move]
    nodes: list[str]
    keeps_cordons: bool = False  # Those of the last move stay until the Pending pod has a node.


def any_of(names: Sequence[str]) -> str:
    """Return "n1", "n1 or n2", or "n1, n2 or one of 7 other nodes"."""
    if len(names) > MAX_NAMES:
        return f"{', '.join(names[: MAX_NAMES - 1])} or one of {len(names) - MAX_NAMES + 1} other nodes"
    return " or ".join(filter(None, (", ".join(names[:-1]), *names[-1:])))


def confirm_moves(
    running: RunningCluster,
    evicted: Sequence[Pod],
    effort: Effort,
    pending: Optional[Pod] = None,
    is_wanted: Callable[[int], bool] = lambda _number: True,
) -> Optional[Confirmed]:
    """Return the moves of these pods in their order, or None if no cordons make them certain.

    Each replacement has to get another node, for whose number `is_wanted` is true. Then the `pending` pod, or an equal
    one, has to get a node. The cluster is unchanged afterward. Raise SearchTooLong if the effort is used up.
    """
    trial = _Trial(running, evicted, effort, pending, is_wanted)
    confirmed = _with_cordons(running, evicted, trial)
    if confirmed is None and trial.may_keep_cordons:
        # Only as a last resort: an uncordon wakes the scheduler, which may otherwise try the pod only after 5 minutes.
        trial.keeps_cordons = True
        confirmed = _with_cordons(running, evicted, trial)
    return confirmed


def _with_cordons(running: RunningCluster, evicted: Sequence[Pod], trial: _Trial) -> Optional[Confirmed]:
    cluster = running.cluster
    sources = cluster.with_names(pod.node_name for pod in evicted) & ~cluster.cordoned
    cordons = [sources] * len(evicted)
    while True:
        outcomes = trial.run(cordons)
        if outcomes.failure is None:
            return trial.result(outcomes, cordons)
        # Keep the last move away from the node of this failure. If it has no other node, try the move before it.
        landed = [outcomes.failure[pod] for pod in trial.successors if pod in outcomes.failure]
        last = len(landed) - 1
        if not landed or (cordons[last] | cluster.cordoned) >> landed[last] & 1:
            return None
        cordons[last:] = [cordons[last] | 1 << landed[last]] + [sources] * (len(evicted) - len(landed))
        if node_count(cordons[last]) > MAX_CORDONS:
            return None


class _Trial:
    """The moves of one plan, which `run` explores with different cordons."""

    def __init__(
        self,
        running: RunningCluster,
        evicted: Sequence[Pod],
        effort: Effort,
        pending: Optional[Pod],
        is_wanted: Callable[[int], bool],
    ) -> None:
        self._running, self._cluster, self._effort = running, running.cluster, effort
        self._evicted, self._is_wanted = evicted, is_wanted
        self.successors = [running.successor(pod) for pod in evicted]
        self._waiting = rivals(running, evicted, effort)
        self._equals: Pods = ()
        self._spare: dict[Pod, NodeSet] = {}  # the feasible nodes of the successors, if only one of them is tried
        if pending:
            self._equals = tuple(pod for pod in self._waiting if pod.pod_info is pending.pod_info)
            if not self._equals:
                self._equals = (pending,)
                self._waiting += self._equals
        tolerations = self._equals[0].pod_info.tolerations if len(self._equals) == 1 else ()
        self.keeps_cordons = False
        self.may_keep_cordons = any(toleration.tolerates(CORDON) for toleration in tolerations)

    def run(self, cordons: Sequence[NodeSet]) -> Outcomes:
        cluster = self._cluster

        def move(index: int, waiting: Pods) -> bool:
            if index and not self._has_moved(index - 1):
                return False
            with cluster.dry_run():
                if index < len(cordons):
                    cluster.cordon(cordons[index])
                    leaving, required = (terminate(self._running, self._evicted[index]),), (self.successors[index],)
                    holds = outcomes.hold(leaving, required, waiting, lambda rest: move(index + 1, rest))
                else:
                    cluster.cordon(cordons[-1] if self.keeps_cordons else 0)
                    holds = self._starts(outcomes, waiting, cordons[-1])
                cluster.cordon(cordons[index - 1] if index else 0)
            return holds

        try:
            outcomes = Outcomes(self._running, self._effort, self._ties_do_not_matter(cordons[0]))
            move(0, self._waiting)
        finally:
            cluster.cordon(0)
        return outcomes

    def result(self, outcomes: Outcomes, cordons: Sequence[NodeSet]) -> Confirmed:
        running, names, moves = self._running, self._cluster.names, []
        for pod, successor, nodes in zip(self._evicted, self.successors, cordons):
            targets = sorted(node_names(outcomes.landings[successor] | self._spare.get(successor, 0), names))
            is_only = running.is_only_replica(pod)
            moves.append(Move(pod, running.workload_of(pod), targets, sorted(node_names(nodes, names)), is_only))
        starts = {name for pod in self._equals for name in node_names(outcomes.landings.get(pod, 0), names)}
        return Confirmed(moves, sorted(starts), self.keeps_cordons)

    def _has_moved(self, index: int) -> bool:
        number = self._cluster.pods.node_of(self.successors[index])
        source = self._cluster.number[self._evicted[index].node_name]
        return number is not None and number != source and self._is_wanted(number)

    def _starts(self, outcomes: Outcomes, waiting: Pods, cordons: NodeSet) -> bool:
        def lift_cordons(rest: Pods) -> bool:
            if not self.keeps_cordons:
                return True
            self._cluster.cordon(0)
            holds = outcomes.settle(rest)
            self._cluster.cordon(cordons)
            return holds

        if not self._equals or any(pod not in waiting for pod in self._equals):
            return lift_cordons(waiting)
        others = tuple(pod for pod in waiting if pod not in self._equals)
        return outcomes.hold((), self._equals[:1], others, lift_cordons)

    def _ties_do_not_matter(self, cordons: NodeSet) -> bool:
        """A pod without ties to other nodes takes at most one node from each later move. Here, each has many."""
        self._spare = {}
        pods = (*self.successors, *self._waiting)
        if len(self._evicted) < 2 or not all(is_node_local(self._running, pod.pod_info) for pod in pods):
            return False
        self._cluster.cordon(cordons)
        feasible = {pod: self._running.fit(pod.pod_info)[1].feasible for pod in self.successors}
        enough = _FEW_NODES + len(self._waiting) - len(self._equals)
        if all(node_count(nodes) > enough and not nodes & cordons for nodes in feasible.values()):
            self._spare = feasible
        return bool(self._spare)
