# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Confirm a changed pod template, or a lifted cordon, for every order of events and every tie.

A new template replaces the running pods, too. Meanwhile another Pending pod may take the room of an old pod, and a new
pod may preempt others because an old one is still terminating.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple, Optional

from ...api.workloads import PodTemplateRef
from ..cluster.node_set import NodeSet, node_names, node_numbers
from ..cluster.pod import Pod, PodInfo
from ..results.replicas import Replica
from ..simulation.rollout_limits import daemon_set_limits
from ..simulation.rollouts import rolls_out, simulate_rollouts
from ..simulation.sequence import Simulation
from .controllers import Progress, Replacer, replacer_for
from .obstacles import listed
from .outcomes import Effort, Outcomes, Pods, SearchTooLong, may_preempt, one_of_each, rivals, terminate, without
from .running import RunningCluster

MAX_CYCLES = 6000
MAX_EVENTS = 200  # in one outcome
_STUCK = "its rollout may get stuck"


class Verdict(NamedTuple):
    """Why a change may fail, as a phrase such as "it may preempt shop/db-0". Without a `risk`, what it achieves."""

    risk: str = ""
    nodes: Sequence[str] = ()  # on which the Pending pod or its replacement may run; empty if unknown
    placed: int = 0  # the fewest of the `wanted` new pods that get a node
    wanted: int = 0
    is_certain: bool = True  # False if it may affect other pods, and there were too many orders to try them all


def confirm_template(running: RunningCluster, pending: Pod, template: PodTemplateRef) -> Verdict:
    """Predict what follows when the workload of a Pending pod gets a template. The cluster is unchanged afterward."""
    with running.cluster.dry_run():
        return _confirm(running, replacer_for(running, pending, template), template)


def confirm_pod(running: RunningCluster, pending: Pod, changed: PodInfo) -> Verdict:
    """Predict what follows when a Pending pod and the equal ones become `changed`, and no other pod is replaced."""
    (stored,) = (pod for pod in running.pending if str(pod) == str(pending))
    equals = tuple(pod for pod in running.pending if pod.pod_info is stored.pod_info)
    return _confirm(running, Replacer(equals, tuple(Pod(pod.name, changed) for pod in equals)), None)


def _confirm(running: RunningCluster, replacer: Replacer, template: Optional[PodTemplateRef]) -> Verdict:
    waiting = _rivals(running, (*replacer.gone, *replacer.old))
    with running.cluster.dry_run():
        verdict = _one_order(running, template, replacer, waiting)
    try:
        return verdict if verdict.risk else _Search(running, replacer, waiting).verdict()
    except SearchTooLong:
        return verdict


def confirm_priority(running: RunningCluster, template: PodTemplateRef, victims: Sequence[Pod]) -> Verdict:
    """Check the rollout that gives the running pods of a DaemonSet a class, after it has preempted the `victims`.

    The controller touches them only once the other pods are available, and by then the victims have their new nodes.
    """
    pods = running.workloads[template.key]
    old = [pod for pod in pods if pod.node_name]
    if not old or not rolls_out(template):
        return Verdict()
    limits = daemon_set_limits(template, len(pods))
    if limits.surge or limits.unavailable > len(pods) - len(old):
        return Verdict("it replaces running pods while it preempts, so the victims may take their room")
    waiting = _rivals(running, pods)
    with running.cluster.dry_run():
        for pod in old:
            running.cluster.discard(pod)
        for pod in one_of_each(waiting):
            cycle, fit = running.fit(pod.pod_info)
            if fit.feasible or (fit.resolvable and may_preempt(running, cycle)):
                return Verdict(f"{pod} may take the room of a pod that is replaced")
    return Verdict(_rollout_risk(running, template, victims))


def _rivals(running: RunningCluster, own: Sequence[Pod]) -> Pods:
    """Return the Pending pods besides these that may get a node once these are gone."""
    names = set(map(str, own))
    found = rivals(running, [pod for pod in own if pod.node_name], Effort(len(running.pending)))
    return tuple(pod for pod in found if str(pod) not in names)


def _rollout_risk(running: RunningCluster, template: PodTemplateRef, named: Sequence[Pod] = ()) -> str:
    (rollout,) = simulate_rollouts(running.scheduler, [template])
    if victims := [victim for victim in rollout.victims if victim not in named]:
        return f"it may preempt {listed(victims)}"
    return "" if rollout.finishes else _STUCK


def _no_room(waiting: Pods) -> str:
    return f"{listed(waiting)} may take the room" if waiting else "its new pod may find no node"


def _one_order(
    running: RunningCluster, template: Optional[PodTemplateRef], replacer: Replacer, waiting: Pods
) -> Verdict:
    """Let the other Pending pods go first. This changes the cluster."""
    simulation, wanted = Simulation(running.scheduler), len(replacer.new)
    started = tuple(pod for pod in waiting if simulation.schedule(Replica(pod)).number is not None)
    preempts = any(may_preempt(running, running.scheduler.new_cycle(pod.pod_info)) for pod in replacer.asked[:1])
    is_certain = not waiting and not preempts
    if template and any(pod.node_name for pod in replacer.old):
        return Verdict(_rollout_risk(running, template), (), wanted, wanted, is_certain)
    placed = [pod for pod in replacer.new if simulation.schedule(Replica(pod)).number is not None]
    risk = _no_room(started) if set(placed).isdisjoint(replacer.asked) else ""
    return Verdict(risk, (), len(placed), wanted, is_certain)


class _Search:
    """Follows each next event: a pod gets a node, the controller deletes one, or one has terminated."""

    def __init__(self, running: RunningCluster, replacer: Replacer, waiting: Pods) -> None:
        self._running, self._cluster, self._replacer, self._rivals = running, running.cluster, replacer, waiting
        self._effort = Effort(MAX_CYCLES)
        self._outcomes = Outcomes(running, self._effort)
        self._seen: set[object] = set()
        self._nodes: NodeSet = 0
        self._placed = len(replacer.new)

    def verdict(self) -> Verdict:
        replacer = self._replacer
        if risk := self._risk(Progress(replacer.old, (), replacer.new, ()), self._rivals, 0):
            return Verdict(risk)
        return Verdict("", sorted(node_names(self._nodes, self._cluster.names)), self._placed, len(replacer.new))

    def _risk(self, progress: Progress, waiting: Pods, events: int) -> str:
        """Return what may go wrong from here on, or "". A pod that is created early can still be scheduled late."""
        self._effort.spend()
        if events == MAX_EVENTS:
            raise SearchTooLong
        while created := self._replacer.creation(progress):
            progress = progress._replace(future=without(progress.future, created), queued=(*progress.queued, created))
        if not self._is_new(progress):
            return ""
        cluster, deletions = self._cluster, self._replacer.deletions(progress)
        unplaced = tuple(pod for pod in progress.old if cluster.pods.node_of(pod) is None)
        goes_on = bool(deletions or progress.leaving)
        for pod in (*one_of_each(waiting), *one_of_each(unplaced), *one_of_each(progress.queued)):
            nodes = self._outcomes.nodes_for(pod, is_required=False)
            if nodes is None:
                return f"{pod if pod in waiting else 'it'} may preempt {listed(self._outcomes.victims)}"
            goes_on = goes_on or bool(nodes)
            if risk := self._risk_of_placing(pod, nodes, progress, waiting, events):
                return risk
        for pod in (*deletions, *progress.leaving):
            with cluster.dry_run():
                leaving = without(progress.leaving, pod)
                if pod in progress.leaving:
                    cluster.discard(pod)
                elif pod not in unplaced:
                    leaving += (terminate(self._running, pod),)
                after = progress._replace(old=without(progress.old, pod), leaving=leaving)
                if risk := self._risk(after, waiting, events + 1):
                    return risk
        return "" if goes_on else self._risk_at_the_end(progress, waiting)

    def _risk_of_placing(self, pod: Pod, nodes: NodeSet, progress: Progress, waiting: Pods, events: int) -> str:
        if pod in self._replacer.asked and all(map(progress.lacks, self._replacer.asked)):
            self._nodes |= nodes
        after = progress._replace(queued=without(progress.queued, pod))
        for number in node_numbers(nodes):
            with self._outcomes.placing(pod, number) as starts:
                if not starts and pod in progress.queued:
                    return f"the kubelet of {self._cluster.names[number]} may reject it"
                if risk := self._risk(after, without(waiting, pod), events + 1):
                    return risk
        return ""

    def _risk_at_the_end(self, progress: Progress, waiting: Pods) -> str:
        """A workload without running pods has nothing to lose, so one new pod is a success."""
        replacer, lacking = self._replacer, len(progress.future) + len(progress.queued)
        started = tuple(pod for pod in self._rivals if pod not in waiting)
        self._placed = min(self._placed, len(replacer.new) - lacking)
        if lacking and any(pod.node_name for pod in replacer.old):
            return _no_room(started) if started else _STUCK
        return _no_room(started) if all(map(progress.lacks, replacer.asked)) else ""

    def _is_new(self, progress: Progress) -> bool:
        """Return whether the search gets here for the first time. Equal pods are interchangeable."""
        node_of = self._cluster.pods.node_of
        own = frozenset((pod.name, pod.terminating, node_of(pod)) for pod in (*progress.old, *progress.leaving))
        placed = Counter((pod.pod_info, node_of(pod)) for pod in (*self._replacer.new, *self._rivals))
        state = own, progress.future, frozenset(placed.items())
        is_new = state not in self._seen
        self._seen.add(state)
        return is_new
