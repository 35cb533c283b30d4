# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether nodes can be given back: their drains finish, and no loss then strands more pods than it does today."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from math import inf
from typing import NamedTuple, Optional

from ...._base.text import plural
from ...api.workloads import WorkloadKey
from ..cluster.node_data import claimed_volumes, finished_writers
from ..cluster.node_set import NodeSet, node_count, node_numbers
from ..plugins import node_affinity, node_unschedulable, taint_toleration
from ..plugins.node_resources_fit import REASON_INSUFFICIENT
from ..results.scheduler import Scheduler, SchedulingResult
from ..simulation.drains import Outcome, in_batches, rehearse_drains
from ..simulation.orders import bad_order, other_orders
from ..simulation.queue import Queue
from ..simulation.successors import Owners, PodFate, Reason
from ..simulation.survival import Risk, Survival, settled, simulate_loss, without_nodes
from .autoscaled import AutoscaledWorkloads
from .headroom import Headroom
from .idle import IdleWorkloads

TIGHT = "tight: "
BOUNDS_PER_POD = 20  # So many bounds take as long as the simulation of one pod.
READS_PER_POD = 100  # Each check reads all pods, and so many reads take as long, too.
_NO_NODE = "{pods} would get no node"
_SELECTING_FILTERS = (node_affinity.FILTER.name, node_unschedulable.FILTER.name, taint_toleration.FILTER.name)
_DRAIN_OBJECTIONS = {  # the most lasting first; None stands for any other reason
    (Outcome.UNREACHABLE, None): "it does not respond, so its drain hangs",
    (Outcome.MOVED, Reason.DATA_STAYS): "{pods} would start without the data in a hostPath",
    (Outcome.LOST, Reason.JOB_FAILS): "evicting {pods} would end a Job",
    (Outcome.LOST, Reason.REJECTED): "admission would reject a successor of {pods}",
    (Outcome.LOST, None): "{pods} would be lost",
    (Outcome.STUCK, Reason.WEBHOOK): "a webhook would be down, so nothing would replace {pods}",
    (Outcome.STUCK, Reason.PREDECESSOR): "{pods} would wait for an earlier pod",
    (Outcome.STUCK, None): _NO_NODE,
    (Outcome.SWAPPED, None): _NO_NODE,
    (Outcome.BLOCKED, None): "a budget protects {pods}",  # A Pending replacement can be the cause of that.
}
_DRAIN_DOUBTS = {
    (Outcome.HELD, None): "an operator protects {pods}",
    (Outcome.UNKNOWN, None): "{pods} may get no node",
    (Outcome.MOVED, Reason.DATA_MAY_STAY): "{pods} may keep data in a hostPath",
}


class Objection(NamedTuple):
    """Why nodes cannot go. It is not certain if it depends on missing objects, or on an operator."""

    reason: str
    is_certain: bool = True


class _OpenLoss(NamedTuple):
    before: Survival
    nodes: NodeSet
    risk: Risk


class Removals:
    """Checks removals after that of the `removed` nodes, without which the cluster has the `losses` of `key`."""

    def __init__(
        self, scheduler: Scheduler, owners: Owners, losses: Sequence[Survival], key: str, removed: Sequence[str]
    ) -> None:
        self.limit = inf  # Beyond this effort, a removal that needs more simulations is not known to be safe.
        self._scheduler, self._cluster, self._owners = scheduler, scheduler.cluster, owners
        self._key, self._removed = key, removed
        self._moved = 0  # the number of pods that the simulations have moved
        gone = self._cluster.with_names(removed)
        with settled(scheduler, owners, gone):
            self._headroom = Headroom(scheduler, owners)
            with without_nodes(Queue(scheduler, owners), gone, deleted=True):
                self._idle = IdleWorkloads(scheduler)
                self._autoscaled = AutoscaledWorkloads(scheduler, Headroom(scheduler, owners))
        # The largest loss is the most likely to fail, and that ends a check.
        ordered = sorted(losses, key=lambda loss: -loss.displaced)
        self._losses = [(loss, self._cluster.with_names(loss.lost_nodes)) for loss in ordered]
        self._data = {volume.nodes for volume in claimed_volumes(self._cluster) if volume.nodes & ~gone}
        self._written = finished_writers(self._cluster)

    @property
    def effort(self) -> int:
        """The work so far, in simulated pods."""
        return self._moved + self._headroom.effort // BOUNDS_PER_POD

    def plain_objection(self, names: Sequence[str]) -> Optional[Objection]:
        """Return an objection that needs no simulation."""
        cluster = self._cluster
        rest = cluster.all_nodes & ~cluster.with_names([*self._removed, *names])
        if cluster.with_names(names) & cluster.control_plane:
            return Objection("the control plane")
        if any(not nodes & rest for nodes in self._data):
            return Objection("a local volume")
        if cluster.with_names(names) & self._written:
            return Objection("a finished pod has written to a hostPath")
        if not any(self._still_possible(loss, rest) for loss, _nodes in self._losses):
            return Objection("too few nodes would be left")
        return None

    def objection(self, names: Sequence[str]) -> Optional[Objection]:
        """Return why these nodes cannot go together. The simulations are those of `--drain` with `--drain-remove`."""
        self._moved += len(self._cluster.pods.by_name) // READS_PER_POD
        objection = self.plain_objection(names) or self._drain_objection(names)
        if objection is None:
            with settled(self._scheduler, self._owners, self._cluster.with_names(self._removed)):
                objection = self._loss_objection(names)
        if objection is None and not self._cluster.snapshot.is_complete("PodDisruptionBudget"):
            return Objection("the disruption budgets are not known", is_certain=False)
        return objection

    def _drain_objection(self, names: Sequence[str]) -> Optional[Objection]:
        batches = in_batches([*self._removed, *names], 1)
        drains = rehearse_drains(self._scheduler, batches, returns=False, owners=self._owners)
        self._moved += sum(drain.evicted for drain in drains)
        affected = [pod for drain in drains[len(self._removed) :] for pod in drain.affected]
        blocked = [pod for pod in affected if pod.outcome is Outcome.BLOCKED]  # They hide a part of the harm.
        for (outcome, reason), words in (*_DRAIN_OBJECTIONS.items(), *_DRAIN_DOUBTS.items()):
            found = [pod for pod in affected if pod.outcome is outcome and reason in (None, pod.reason)]
            if reason in (Reason.REJECTED, Reason.WEBHOOK):
                workloads = {pod.workload for pod in found}
                found += (pod for pod in blocked if pod.workload in workloads)
            if pods := {f"{pod.workload[1]}/{pod.name}" for pod in found}:
                if blocked and words == _NO_NODE:
                    pods = max(pods, self._pending_without_budgets(names), key=len)
                return Objection(words.format(pods=one_or_count(pods)), (outcome, reason) in _DRAIN_OBJECTIONS)
        return None

    def _pending_without_budgets(self, names: Sequence[str]) -> set[str]:
        gone = self._cluster.with_names([*self._removed, *names])
        with settled(self._scheduler, self._owners, gone):
            queue = Queue(self._scheduler, self._owners)
            with without_nodes(queue, gone, deleted=True) as after:
                self._moved += after.displaced
                return set(map(str, after.pending))

    def _loss_objection(self, names: Sequence[str]) -> Optional[Objection]:
        """The removal and each later loss must go well in the usual order of the pods, and then in bad ones.

        A bound comes first. Only what it leaves open is simulated.
        """
        gone, queue = self._cluster.with_names([*self._removed, *names]), Queue(self._scheduler, self._owners)
        risk = self._headroom.risk(gone)
        maxima = self._autoscaled.in_doubt(self._headroom if risk.is_none else None, gone)
        losses = list(self._open_losses(gone))
        if risk.is_none and not (losses or maxima or self._idle.in_doubt(self._most_changed(gone))):
            return None
        with without_nodes(queue, gone, deleted=True) as after:
            self._moved += after.displaced
            if after.pending:
                return Objection(f"{one_or_count(set(map(str, after.pending)))} would get no node")
            if idle := self._idle.without_node(node_count(gone) + len(after.results)):
                return Objection(f"the next pod of {idle[0][1]}/{idle[0][2]} would get no node")
            for maximum in maxima:
                self._moved += maximum.added
                if (count := self._autoscaled.fitting(maximum)) < maximum.replicas:
                    name = "/".join(maximum.autoscaler[1:])
                    return Objection(
                        f"the autoscaler {name} could reach only {count} of its {maximum.replicas} replicas"
                    )
            orders = list(other_orders(queue, after.results, risk.contested))
            objection = self._later_loss_objection(losses)
        if objection or not (orders or losses):
            return objection
        for number, order in enumerate(orders or [bad_order(queue)]):
            queue = Queue(self._scheduler, self._owners, order=order)
            with without_nodes(queue, gone, deleted=True) as after:
                self._moved += after.displaced
                if after.pending:
                    return Objection(f"{TIGHT}{one_or_count(set(map(str, after.pending)))} may get no node")
                if number == 0 and (objection := self._later_loss_objection(losses, is_usual=False)):
                    return objection
        return None

    def _most_changed(self, gone: NodeSet) -> int:
        """Return the most nodes that are gone or get more pods, if no pod preempts another."""
        return sum(1 + len(self._cluster.pods.by_node[number]) for number in node_numbers(gone))

    def _open_losses(self, gone: NodeSet) -> Iterator[_OpenLoss]:
        """Yield the losses that the removal may make worse, wherever it moves its pods."""
        for before, nodes in self._losses:
            if nodes & ~gone and self._still_possible(before, ~gone):
                risk = self._headroom.risk_after_removal(gone, nodes & ~gone)
                if _may_be_worse(before, risk):
                    yield _OpenLoss(before, nodes & ~gone, risk)

    def _later_loss_objection(self, losses: Sequence[_OpenLoss], is_usual: bool = True) -> Optional[Objection]:
        """Now the places of the moved pods are known, so a second bound closes more losses."""
        headroom, doubt = Headroom(self._scheduler, self._owners, self._headroom), None
        for before, nodes, earlier in losses:
            if self.effort > self.limit:
                return Objection("not all failures were simulated", is_certain=False)
            risk = headroom.risk(nodes, earlier.doubtful)
            self._moved += 1
            if not _may_be_worse(before, risk):
                continue
            after = simulate_loss(self._scheduler, self._owners, self._key, before.lost, risk, _short_resources)
            self._moved += after.displaced * len(after.by_order)
            lost = " and ".join(before.lost)
            loss = f"if {lost} then {'fail' if before.lost[1:] else 'fails'}"
            stranded = _newly_stranded([before.always_unplaced], after.always_unplaced)
            certain = [pod for pod in stranded if not pod.is_unknown]
            if certain and is_usual:
                effect = (
                    "get no node" if {pod.reason for pod in certain} == {Reason.UNSCHEDULABLE} else "not be replaced"
                )
                failure = "they fail" if before.lost[1:] else "it fails"
                pods_text = one_or_count(set(map(str, certain)))
                return Objection(f"{pods_text} would depend on {lost}, and {effect} if {failure}{_shortage(certain)}")
            unlucky = (_newly_stranded([before.unplaced, *before.by_order], pods) for pods in after.by_order)
            if pods := certain or next(filter(None, unlucky), []):
                return Objection(f"{TIGHT}{one_or_count(set(map(str, pods)))} may get no node {loss}")
            if stranded:
                doubt = Objection(f"{stranded[0]} may get no node {loss}", is_certain=False)
        return doubt

    def _still_possible(self, loss: Survival, rest: NodeSet) -> bool:
        alive = rest & ~self._cluster.unreachable
        return all(self._cluster.domains(self._key)[domain] & alive for domain in loss.lost)


def one_or_count(pods: Collection[str]) -> str:
    """Return the name of a single pod, or else a number such as `3 pods`."""
    return next(iter(pods)) if len(pods) == 1 else plural(len(pods), "pod")


def _short_resources(result: SchedulingResult) -> str:
    """Return the resources that a pod lacks, separated by spaces, if its nodes have no other obstacle."""
    resources = {REASON_INSUFFICIENT.format(resource=name): name for name in result.cycle.pod_info.requests}
    reasons = {status.reason for plugin, status in result.fit.failures if plugin not in _SELECTING_FILTERS}
    return " ".join(resources[reason] for reason in reasons) if reasons <= resources.keys() else ""


def _shortage(pods: Sequence[PodFate]) -> str:
    """Return a text such as ` (too little cpu)`, if each pod has the cause of `_short_resources`."""
    if not all(pod.cause for pod in pods):
        return ""
    return f" (too little {' or '.join(sorted({name for pod in pods for name in pod.cause.split()}))})"


def _may_be_worse(before: Survival, risk: Risk) -> bool:
    """A workload cannot have more stranded pods than displaced ones."""
    if risk.doubtful is None:
        return True
    stranded = Counter(pod.workload for pod in before.always_unplaced if not pod.is_unknown) if risk.doubtful else {}
    return any(count > stranded.get(workload, 0) for workload, count in risk.doubtful.items())


def _newly_stranded(before: Sequence[Sequence[PodFate]], after: Sequence[PodFate]) -> list[PodFate]:
    """Return the pods by which a workload has more stranded ones than in any list before. Replicas are alike."""
    known: Counter[tuple[WorkloadKey, bool]] = Counter()
    for earlier in before:
        known |= Counter((pod.workload, pod.is_unknown) for pod in earlier)
    pods = []
    for pod in after:
        known[pod.workload, pod.is_unknown] -= 1
        if known[pod.workload, pod.is_unknown] < 0:
            pods.append(pod)
    return pods
