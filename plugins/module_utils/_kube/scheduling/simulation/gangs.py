# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a job of an operator gets the pods that it needs at once: now, later, or never."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from ...api.workloads import PodTemplateRef
from ..cluster.owners import ends_by_itself, owners_of
from ..cluster.pod import Pod
from ..cluster.snapshot import namespaced_name
from ..results.any_scheduler import Pods, may_fit
from ..results.replicas import Replica
from ..results.scheduler import UNKNOWN_PROFILE, Scheduler
from .sequence import Simulation

# What keeps a job from starting. All but the last may pass.
ORDER, ENDING_PODS, QUEUE, NO_ROOM = "order", "ending pods", "queue", "no room"


class GangStart(NamedTuple):
    """How many pods of a job fit now. With `is_bound`, an unknown scheduler places at most so many."""

    fitting: int
    total: int
    needed: int
    obstacle: str = ""
    ahead: Sequence[Pod] = ()  # the pods for whose end it waits
    is_bound: bool = False

    @property
    def rank(self) -> tuple[int, int]:
        """Higher for a worse result."""
        return ("", ORDER, ENDING_PODS, QUEUE, NO_ROOM).index(self.obstacle), self.total - self.fitting


class _Wanted(NamedTuple):
    """The pods of a template that do not run yet, and how many of them the job cannot do without."""

    replicas: Sequence[Replica]
    fewest: int


def stages(templates: Sequence[PodTemplateRef]) -> list[list[PodTemplateRef]]:
    """Return the sets of a job's templates whose pods run at the same time."""
    roles = [(template, template.role) for template in templates if template.role]
    return [
        [template for template, role in roles if role.awaits <= done and role.name not in done]
        for done in dict.fromkeys(role.awaits for _template, role in roles)
    ]


class Gangs:
    """Tries jobs in the cluster of a scheduler, and leaves it unchanged."""

    def __init__(self, scheduler: Scheduler) -> None:
        self.started: set[Pod] = set()  # the pods of the release's jobs, which end, too
        self._scheduler, self._cluster = scheduler, scheduler.cluster

    def start(self, templates: Sequence[PodTemplateRef], kept: Mapping[str, int], replaced: Iterable[Pod]) -> GangStart:
        """Try the templates of a stage. `kept` has the number of pods that keep running, by the template's path."""
        group, wanted, running, fewest = templates[0].group, [], 0, 0
        for template in templates:
            replicas = list(self._scheduler.replicas(template))
            own, least = min(kept[template.path], len(replicas)), template.role.fewest if template.role else 0
            least = min(least, len(replicas))
            wanted.append(_Wanted(replicas[own:], max(least - own, 0)))
            running, fewest = running + own, fewest + least
        total = running + sum(len(each.replicas) for each in wanted)
        needed, wanted = min(max(fewest, group.minimum if group else 0), total), [w for w in wanted if w.replicas]
        with self._cluster.dry_run():
            for pod in replaced:
                self._cluster.discard(pod)
            if is_bound := self._has_other_scheduler(wanted):
                fitting, starts = self._upper_bound(wanted), self._fits(wanted, needed - running)
            else:
                placed = self._place([(index, one) for index, each in enumerate(wanted) for one in each.replicas])
                fitting, starts = len(placed), _suffices(placed, wanted, needed - running)
            start = GangStart(running + fitting, total, needed, is_bound=is_bound)
            if starts:
                return start
            own_pods = {pod for pod, _number in self._cluster.replaced.get(templates[0].key, ())}
            obstacle, ahead = self._obstacle(wanted, needed - running, own_pods, bool(group and group.is_queued))
        return start._replace(obstacle=obstacle, ahead=ahead)

    def _obstacle(self, wanted: list[_Wanted], needed: int, own: set[Pod], is_queued: bool) -> tuple[str, list[Pod]]:
        """Remove more and more pods, until the job fits."""
        if self._fits(wanted, needed):
            return ORDER, []
        snapshot = self._cluster.snapshot
        documents = [*snapshot.of("Pod"), *(pod for pods in snapshot.replaced.values() for pod in pods)]
        names = {namespaced_name(each) for each in documents if ends_by_itself(each)}
        others = [pod for pods in self._cluster.pods.by_node for pod in pods if pod not in own]
        ending = [pod for pod in others if pod in self.started or (pod.namespace, pod.name) in names]
        ahead = self._rivals(wanted, ending)
        for pod in ending:
            self._cluster.discard(pod)
        if ending and self._fits(wanted, needed):
            return ENDING_PODS, ahead
        if not is_queued:
            return NO_ROOM, []
        # A queue can preempt what it has admitted, and adds the tolerations of its nodes.
        fixed = (each for each in documents if any(owner[0] in ("DaemonSet", "Node") for owner in owners_of(each)))
        names = set(map(namespaced_name, fixed))
        for pod in others:
            if (pod.namespace, pod.name) not in names:
                self._cluster.discard(pod)
        return QUEUE if self._fits(list(map(_tolerating, wanted)), needed) else NO_ROOM, []

    def _rivals(self, wanted: Sequence[_Wanted], pods: Sequence[Pod]) -> list[Pod]:
        """Return the pods that hold the job's devices, or else those on its nodes."""
        cycles = [self._scheduler.new_cycle(each.replicas[0].pod.pod_info) for each in wanted]
        devices = {name for cycle in cycles for name in cycle.pod_info.devices}
        numbers = ((pod, self._cluster.pods.node_of(pod) or 0) for pod in pods)
        near = [pod for pod, number in numbers if any(cycle.selected_nodes >> number & 1 for cycle in cycles)]
        return sorted([pod for pod in near if not devices.isdisjoint(pod.pod_info.requests)] or near or pods, key=str)

    def _fits(self, wanted: Sequence[_Wanted], needed: int) -> bool:
        """Try the best order, too: the largest of the pods that the job needs, and then the smallest of the others."""
        if self._has_other_scheduler(wanted):
            return may_fit(list(map(self._pods, wanted)), needed)
        ranked = sorted(enumerate(wanted), key=lambda entry: entry[1].replicas[0].pod.pod_info.size)
        best = [(index, one) for index, each in reversed(ranked) for one in each.replicas[: each.fewest]]
        best += [(index, one) for index, each in ranked for one in each.replicas[each.fewest :]]
        listed = [(index, one) for index, each in enumerate(wanted) for one in each.replicas]
        orders = [best, listed] if len(wanted) > 1 else [best]
        return any(_suffices(self._place(order), wanted, needed) for order in orders)

    def _place(self, replicas: Sequence[tuple[int, Replica]]) -> list[int]:
        """Return the index of the template of each pod that gets a node."""
        simulation, placed, failed = Simulation(self._scheduler), list[int](), set[int]()
        with self._cluster.dry_run():
            for index, replica in replicas:
                if index in failed:
                    continue
                pod = Pod(f"{replica.pod.name}-trial", replica.pod.pod_info)  # It displaces none by its name.
                result = simulation.schedule(replica._replace(pod=pod))
                if result.number is not None or simulation.preempt(result):
                    placed.append(index)
                else:
                    failed.add(index)
        return placed

    def _upper_bound(self, wanted: Sequence[_Wanted]) -> int:
        pods = [self._pods(each)._replace(fewest=0) for each in wanted]
        low, high = 0, sum(each.most for each in pods)
        while low < high:
            middle = (low + high + 1) // 2
            low, high = (middle, high) if may_fit(pods, middle) else (low, middle - 1)
        return low

    def _pods(self, wanted: _Wanted) -> Pods:
        return Pods(self._scheduler.new_cycle(wanted.replicas[0].pod.pod_info), wanted.fewest, len(wanted.replicas))

    def _has_other_scheduler(self, wanted: Sequence[_Wanted]) -> bool:
        cycles = (self._pods(each).cycle for each in wanted)
        return any(cycle.profile is UNKNOWN_PROFILE or cycle.pod_info.scheduling_gates for cycle in cycles)


def _suffices(placed: Sequence[int], wanted: Sequence[_Wanted], needed: int) -> bool:
    return len(placed) >= needed and all(placed.count(index) >= each.fewest for index, each in enumerate(wanted))


def _tolerating(wanted: _Wanted) -> _Wanted:
    def tolerating(pod: Pod) -> Pod:
        tolerations = [{"operator": "Exists"}]
        return Pod(pod.name, replace(pod.pod_info, spec={**pod.pod_info.spec, "tolerations": tolerations}))

    return wanted._replace(replicas=[each._replace(pod=tolerating(each.pod)) for each in wanted.replicas])
