# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The controllers of workloads, which create and delete pods until all have their template (pkg/controller).

They work side by side, in rounds: each does what it can, the scheduler places the new pods, and then these become
ready and the deleted ones disappear.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Optional

from ...api.objects import field_at, int_or_default
from ...api.workloads import PodTemplateRef
from ..cluster.node_set import NodeSet, node_set
from ..cluster.pod import Pod, PodInfo
from ..results.replicas import NEW_REVISION, OLD_REVISION, Replica
from ..results.scheduler import SchedulingResult
from .queue import Queue
from .rollout_limits import RolloutLimits, daemon_set_limits, deployment_limits, stateful_set_limits, update_strategy
from .sequence import is_ordered
from .successors import Owner

MAX_RANKED_PODS = 200  # The old pods of a larger Deployment keep their first order, or the time would be quadratic.
Rounds = Iterator[bool]  # yields True at the end of each round


class Controller:
    """Replaces the `outdated` pods of a workload, keeps the `current` ones, and adds the missing `replicas`.

    Its `unstoppable` pods are deleted already, but on a dead node.
    """

    def __init__(
        self,
        queue: Queue,
        template: PodTemplateRef,
        replicas: Sequence[Replica],
        current: Sequence[Pod] = (),
        outdated: Sequence[Pod] = (),
        unstoppable: Sequence[Pod] = (),
    ) -> None:
        self.template, self.replicas, self.old = template, list(replicas), list(outdated)
        self.pods: dict[int, Pod] = {}  # by `Replica.number`; they need no update
        self.kept: dict[int, Pod] = {}  # those of them that have run before
        self.victims: list[Pod] = []
        self.unknown: Optional[SchedulingResult] = None  # of the first pod that depends on missing objects
        self.attached: Optional[tuple[int, str]] = None  # the node of a pod that cannot get a claim, and that claim
        self.awaited: list[Pod] = []  # the pods on dead nodes for whose end it waits
        self.limits, self.partition = self._limits(queue), 0
        if template.kind == "StatefulSet":
            self.partition = int_or_default(field_at(update_strategy(template), "rollingUpdate.partition"))
        self._queue, self._cluster = queue, queue.scheduler.cluster
        self._owner = Owner(template, self._successor)
        self._numbers: dict[Pod, int] = {}
        self._deleted = list(unstoppable)
        self._starting: dict[Pod, None] = {}  # created, but not ready
        self._blocked: set[Pod] = set()  # They never become ready.
        queue.owners.of_manifests.update(dict.fromkeys((*current, *outdated), self._owner))
        self._surplus = self._keep(current)
        self.rounds = self._rounds()

    @property
    def missing(self) -> list[Replica]:
        """The replicas that do not run."""
        running = {number for number, pod in self.pods.items() if self._node(pod) and pod not in self._blocked}
        return [replica for replica in self.replicas if replica.number not in running]

    def _rounds(self) -> Rounds:
        """Act, and pause at the end of each round."""
        for pod in self._surplus:
            self._queue.delete(pod)
        rolls = {"DaemonSet": self._roll_daemon_set, "StatefulSet": self._roll_stateful_set}
        rolls["Deployment"] = self._roll_deployment
        if self.template.kind in rolls:
            yield from rolls[self.template.kind]()
            return
        # How an operator replaces pods is unknown. Packing the nodes again could fail where the cluster has succeeded.
        places = [node_set([self._cluster.number[pod.node_name]]) for pod in self.old if pod.node_name]
        while self.old:
            self._queue.discard(self.old.pop())
        for replica in self._absent():
            self._create(replica, places.pop() if places else 0)

    def observe(self, result: SchedulingResult) -> bool:
        """Take note of a pod that has got a node. Return whether it is one of the `replicas`."""
        pod, storage = result.replica.pod, self._cluster.storage
        if pod not in self._numbers:
            return False
        if result.failure and result.failure.preemption:
            self.victims += result.failure.preemption.victims
        if result.fit.unknown and not result.fit.feasible:
            self.unknown = self.unknown or result
        if result.number is None or not (self.old or self._deleted):
            return True
        for claim in filter(storage.attaches_to_one_node, storage.claims_of(pod.pod_info)):  # The scheduler ignores it.
            users = [old for old in self._deleted if claim.name in old.pod_info.claim_names]
            if unstoppable := list(filter(self.is_on_dead_node, users)):
                self.awaited = unstoppable
                self._blocked.add(pod)
            elif not self.limits.unavailable:
                nodes = {self._node(old) for old in self.old if claim.name in old.pod_info.claim_names} - {""}
                if nodes and self._node(pod) not in nodes:
                    self.attached = self.attached or (result.number, claim.name)
                    self._blocked.add(pod)
        return True

    def with_free_name(self, replica: Replica) -> Replica:
        """Return a replica that displaces no pod by its name, as only bare pods and those of a StatefulSet do."""
        pod, taken = replica.pod, self._cluster.pods.by_name
        while self.template.kind not in ("Pod", "StatefulSet") and (pod.namespace, pod.name) in taken:
            pod = Pod(f"{pod.name}-{NEW_REVISION}", pod.pod_info)
        return replica._replace(pod=pod)

    def _limits(self, queue: Queue) -> RolloutLimits:
        if self.template.kind == "Deployment":
            return deployment_limits(self.template)
        if self.template.kind == "DaemonSet":
            return daemon_set_limits(self.template, len(self.replicas))
        return stateful_set_limits(self.template, queue.scheduler.cluster.gates)

    def _keep(self, current: Sequence[Pod]) -> list[Pod]:
        """Give each pod that needs no update its replica. Return those that are too many."""
        if self.template.kind == "StatefulSet":
            numbers = {replica.pod.name: replica.number for replica in self.replicas}
            current = [*current, *(pod for pod in self.old if numbers.get(pod.name, -1) < self.partition)]
            self.old = [pod for pod in self.old if numbers.get(pod.name, -1) >= self.partition]
            kept = {numbers[pod.name]: pod for pod in current if pod.name in numbers}
        elif self.template.kind == "DaemonSet":
            kept = self._daemon_pods(current)
        else:
            ranked = self._in_deletion_order(current) if len(current) > len(self.replicas) else current
            kept = dict(enumerate(sorted(ranked[: len(self.replicas)], key=str)))
        self.pods, self.kept = kept, dict(kept)
        self._numbers = {pod: number for number, pod in kept.items()}
        return [pod for pod in current if pod not in self._numbers]

    def _daemon_pods(self, current: Sequence[Pod]) -> dict[int, Pod]:
        """A NoSchedule taint keeps new pods from a node, but leaves the one that runs (NodeShouldRunDaemonPod)."""
        numbers, cluster = {replica.daemon_node: replica.number for replica in self.replicas}, self._cluster
        unpinned = PodInfo(self.template.namespace, {}, self.template.spec, cluster.gates)
        selected = self._queue.scheduler.new_cycle(unpinned).selected_nodes if current else 0
        for pod in current:
            if pod.node_name not in numbers and selected >> cluster.number[pod.node_name] & 1:
                numbers[pod.node_name] = len(self.replicas)
                self.replicas.append(Replica(pod, len(self.replicas), daemon_node=pod.node_name))
        return {numbers[pod.node_name]: pod for pod in current if pod.node_name in numbers}

    def _roll_deployment(self) -> Rounds:
        """Scale up within maxSurge, and down within maxUnavailable (deployment/rolling.go)."""
        desired, (surge, unavailable), absent = len(self.replicas), self.limits, self._absent()[::-1]
        if self.old and not self.pods:  # The controller first scales the old template (isScalingEvent).
            for number in range(len(self.old), desired):
                self.old.append(Pod(f"{self.template.name}-{number}-{OLD_REVISION}", self.old[0].pod_info))
                self._add(Replica(self.old[-1]))
            self._scale_down(len(self.old) - desired, ranks=True)
        if (self.old or self._deleted) and field_at(self.template.owner, "spec.strategy.type") == "Recreate":
            self._scale_down(len(self.old))
            yield from self._wait_for_end(self._deleted)
        while absent or self.old:
            while absent and len(self.old) + len(self.pods) < desired + surge:
                self._create(absent.pop())
            ready = len(self.pods) - sum(pod in self._numbers for pod in self._starting)
            spare = len(self.old) + ready - (desired - unavailable)
            if self.old and spare > 0:
                self._scale_down(spare, ranks=len(self.old) <= MAX_RANKED_PODS)
            else:
                yield from self._pause()

    def _scale_down(self, count: int, ranks: bool = False) -> None:
        if ranks:
            self.old = self._in_deletion_order(self.old)
        for _pod in range(min(count, len(self.old))):
            self._starting.pop(self.old[-1], None)
            self._deleted.append(self._queue.delete(self.old.pop()))

    def _in_deletion_order(self, pods: Sequence[Pod]) -> list[Pod]:
        """The last goes first: one without a node, not ready, beside more replicas, younger (ActivePodsWithRanks)."""
        crowds = Counter(map(self._node, (*pods, *self.pods.values())))

        def rank(pod: Pod) -> tuple[bool, bool, int, str]:
            node = self._node(pod)
            return not node, not pod.ready or pod in self._starting, crowds[node], pod.start_time or "~"

        return sorted(pods, key=rank)

    def _roll_stateful_set(self) -> Rounds:
        """Add the missing pods, then replace batches from the highest ordinal down (stateful_set_control.go)."""
        old, in_order = {pod.name: pod for pod in self.old}, is_ordered(self.template)
        stopping = {pod.name: pod for pod in self._deleted}
        if in_order and stopping:
            yield from self._wait_for_end(self._deleted)
        old.update(stopping)
        for replica in self._absent():
            if replica.pod.name not in old:
                self._create(replica)
                if in_order:
                    yield from self._wait()
        replaced = [replica for replica in reversed(self.replicas) if replica.pod.name in old]
        for start in range(0, len(replaced), self.limits.unavailable):
            batch = replaced[start : start + self.limits.unavailable][::-1]
            yield from self._wait()
            yield from self._wait_for_end([self._queue.delete(old[replica.pod.name]) for replica in batch])
            for replica in batch:
                self._create(replica)

    def _roll_daemon_set(self) -> Rounds:
        """With maxSurge, a new pod starts beside the old one (daemon/update.go). No node depends on another one."""
        absent, old = self._absent(), {pod: self._node(pod) for pod in self.old}
        wanted = {replica.daemon_node for replica in absent}
        staying = {pod: node for pod, node in old.items() if self.limits.surge and pod.ready and node in wanted}
        leaving = {node for pod, node in old.items() if pod not in staying}
        for pod in old:
            if self.is_on_dead_node(pod):  # `Release` knows when the controller waits for it.
                self._queue.discard(pod)
            elif pod not in staying:
                self._queue.delete(pod)
        for replica in sorted(absent, key=lambda each: each.daemon_node in leaving):
            if replica.daemon_node in leaving:
                leaving.clear()
                yield True
            self._create(replica)
        while staying:
            yield from self._pause()
            started = {self._node(pod) for pod in self.pods.values() if pod not in self._starting}
            for pod in [each for each, node in staying.items() if node in started]:
                self._queue.delete(pod)
                del staying[pod]

    def _absent(self) -> list[Replica]:
        return [replica for replica in self.replicas if replica.number not in self.pods]

    def _create(self, replica: Replica, preferred: NodeSet = 0) -> None:
        self._add(self._numbered(replica), preferred)

    def _numbered(self, replica: Replica) -> Replica:
        replica = self.with_free_name(replica)
        self.pods[replica.number], self._numbers[replica.pod] = replica.pod, replica.number
        self._queue.owners.of_manifests[replica.pod] = self._owner
        return replica

    def _add(self, replica: Replica, preferred: NodeSet = 0) -> None:
        self._queue.owners.of_manifests[replica.pod] = self._owner
        self._starting[replica.pod] = None
        self._queue.add(replica, preferred)

    def _successor(self, pod: Pod) -> Replica:
        replica = self._numbered(self.replicas[self._numbers[pod]]) if pod in self._numbers else Replica(pod)
        self._starting.pop(pod, None)
        self._starting[replica.pod] = None
        return replica

    def _pause(self) -> Rounds:
        yield True
        self._starting = {pod: None for pod in self._starting if not self._node(pod) or pod in self._blocked}

    def _wait(self) -> Rounds:
        while self._starting:
            yield from self._pause()

    def _wait_for_end(self, deleted: Sequence[Pod]) -> Rounds:
        self.awaited = list(filter(self.is_on_dead_node, deleted))
        yield True
        while self.awaited:
            yield True

    def is_on_dead_node(self, pod: Pod) -> bool:
        """Return whether a pod has a node that does not respond."""
        number = self._cluster.pods.node_of(pod)
        return number is not None and bool(self._cluster.unreachable >> number & 1)

    def _node(self, pod: Pod) -> str:
        number = self._cluster.pods.node_of(pod)
        return "" if number is None else self._cluster.names[number]


def settle(queue: Queue, controllers: Sequence[Controller]) -> Iterator[tuple[Controller, SchedulingResult]]:
    """Run rounds until nothing changes. Yield the result of each new pod of the controllers that gets a node."""
    by_template = {id(controller.template): controller for controller in controllers}
    active, events = [controller.rounds for controller in controllers], None
    while events != queue.events:
        events = queue.events
        active = [rounds for rounds in active if next(rounds, False)]
        for result in _schedule_round(queue):
            owner = queue.owners.of_manifests.get(result.replica.pod)
            controller = by_template.get(id(owner.template)) if owner else None
            if controller and controller.observe(result):
                yield controller, result


def _schedule_round(queue: Queue) -> Iterator[SchedulingResult]:
    """A pod that waits gets the room of a stopped one at once, before any pod that the next round creates."""
    yield from queue.run()
    queue.finish_terminations()
    if queue.pending:
        yield from queue.run()
