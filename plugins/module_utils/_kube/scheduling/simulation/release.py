# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply all workloads of a release to a cluster in which some of them already run.

It starts from the pods that run, and changes only what the controllers change after the apply.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import nullcontext
from functools import cache
from typing import Optional

from ...api.objects import NO_EXECUTE, field_at
from ...api.workloads import JOB_KINDS, PodTemplateRef, WorkloadKey
from ..cluster.loader import unassigned_pods
from ..cluster.pod import Pod, PodInfo
from ..cluster.snapshot import namespaced_name
from ..cluster.updates import Updates, defers_template, hook_events, runs_apart, runs_before_update
from ..filtering import FitResult, find_feasible_nodes
from ..results.replicas import NEW_REVISION, REVISION_LABELS, Replica
from ..results.scheduler import UNKNOWN_PROFILE, Scheduler, SchedulingResult
from .controllers import Controller, settle
from .gangs import Gangs, GangStart, stages
from .partners import Separation, dependents, separations
from .queue import Queue
from .rollouts import DURING, RolloutResult, rehearse_rollout, rollout_result, rolls_out, waiting_for_dead_nodes
from .sequence import Simulation, is_ordered
from .successors import Owners, Reason
from .victims import harms

Results = Iterator[tuple[int, SchedulingResult]]
"""Results with the index of their template. A later one for the same replica replaces the earlier one."""
_LACK_OF_ROOM = (Reason.UNSCHEDULABLE, Reason.PREDECESSOR)


class Release:
    """The workloads of a release. At first, the scheduler's cluster lacks their pods."""

    def __init__(self, scheduler: Scheduler, templates: Sequence[PodTemplateRef], updates: Updates) -> None:
        self.owners = Owners(scheduler.cluster)
        self.outcomes: dict[WorkloadKey, RolloutResult] = {}  # how far each controller comes
        self.rejections: dict[WorkloadKey, str] = {}  # why a quota stops it
        self.losses: dict[tuple[WorkloadKey, str], dict[Pod, list[Reason]]] = {}  # like these, see `Forecast`
        self.separations: dict[WorkloadKey, list[Separation]] = {}
        self.unreachable: dict[WorkloadKey, list[Pod]] = {}
        self.starts: dict[WorkloadKey, GangStart] = {}
        self._scheduler, self._cluster = scheduler, scheduler.cluster
        self._templates, self._updates = templates, updates
        self._indexes: dict[tuple[WorkloadKey, str], list[int]] = {}  # The last of duplicate manifests stays.
        for index, template in enumerate(templates):
            self._indexes.setdefault((template.key, template.path), []).append(index)
        self._distinct = [templates[indexes[-1]] for indexes in self._indexes.values()]
        self._template_counts = Counter(template.key for template in self._distinct)
        self._pods: dict[WorkloadKey, list[Pod]] = {}  # in the settled cluster
        self._updated: set[WorkloadKey] = set()
        self._unstoppable = {template.key: self._left_on_dead_nodes(template) for template in self._distinct}

    def predict(self) -> Results:
        """Yield the result of each distinct pod, as if it were the only new one. The cluster is unchanged afterward."""
        with self._cluster.dry_run():
            queue = Queue(self._scheduler, Owners(self._cluster))
            queue.remove_leaving()
            self._place_running_pods()
            for controller in [self._controller(queue, template) for template in self._distinct]:
                template, missing = controller.template, controller.missing
                with self._cluster.dry_run() if controller.old else nullcontext():
                    for pod in controller.old:
                        self._cluster.discard(pod)
                    if template.kind == "DaemonSet" or not missing:
                        kept = list(self._kept(controller))
                        yield from self._indexed(template, kept if template.kind == "DaemonSet" else kept[:1])
                    new = missing if template.kind == "DaemonSet" else missing[:1]
                    yield from self._indexed(template, self._scheduler.predict_each(new))
                yield from self._indexed(template, self._held_back(controller, limit=1))

    def schedule(self, with_scores: bool) -> Results:
        """Apply the release, and yield the result of each pod. The order of the files decides only ties."""
        hooks = [template for template in self._distinct if self._runs_first(template)]
        for hook in hooks:
            with self._cluster.dry_run():
                queue = Queue(self._scheduler, self.owners, with_scores)
                queue.remove_leaving()
                if runs_before_update(hook.owner):
                    self._place_running_pods()
                yield from self._apply(queue, [hook], with_scores)
        self._place_running_pods()
        queue = Queue(self._scheduler, self.owners, with_scores)
        queue.quotas.admitted.update(self._pending_pods())
        for pod in self._rivals():
            queue.add(Replica(pod))
        queue.remove_leaving()
        released = {pod: key for key, pods in self._cluster.replaced.items() for pod, _number in pods}
        together = dependents(self._cluster, released) if released else {}
        others = [each for each in self._distinct if not any(each is hook for hook in hooks)]
        others = [each for each in others if not (each.is_gang and each.replicas)]
        yield from self._apply(queue, [each for each in others if not _leaves_no_pods(each)], with_scores)
        for key, separation in separations(self._scheduler, self.owners, together):
            self.separations.setdefault(key, []).append(separation)
        for template in filter(_leaves_no_pods, others):
            with self._cluster.dry_run():
                yield from self._apply(Queue(self._scheduler, self.owners, with_scores), [template], with_scores)
        yield from self._apply_gangs(with_scores)

    def _apply_gangs(self, with_scores: bool) -> Results:
        """A job that starts keeps its room, so a later one of the release may wait for it."""
        jobs: dict[tuple[WorkloadKey, str], list[PodTemplateRef]] = {}
        for template in self._distinct:
            if template.is_gang and template.replicas:
                jobs.setdefault((template.key, template.api_version), []).append(template)
        gangs = Gangs(self._scheduler)
        with self._cluster.dry_run() if jobs else nullcontext():
            for (key, _version), templates in jobs.items():
                for stage in (all_stages := stages(templates)):
                    queue = Queue(self._scheduler, self.owners, with_scores)
                    controllers = [self._controller(queue, template) for template in stage]
                    kept = {each.template.path: len(each.kept) for each in controllers}
                    start = gangs.start(stage, kept, [pod for each in controllers for pod in each.old])
                    self.starts[key] = max(self.starts.get(key, start), start, key=lambda each: each.rank)
                    with self._cluster.dry_run() if start.obstacle or all_stages[1:] else nullcontext():
                        yield from self._apply(queue, stage, with_scores)
                    gangs.started.update(pod for pod in self.owners.of_manifests if self.owners.workload(pod) == key)

    def rollouts(self, of_new_workloads: bool) -> Iterator[RolloutResult]:
        """After `schedule`, yield the rollouts that it has started, and the next one of the other running workloads."""
        for template in self._distinct:
            unready, pods = self._updates.blocking_pods(template), self._pods.get(template.key, [])
            if not rolls_out(template):  # With OnDelete, the controller still adds and removes pods.
                if unready := self._updates.blocking_pods(template, replaces=False):
                    yield self._with_old_pods(self.outcomes[template.key], unready)
                continue
            if template.key in self._updated:
                result = self.outcomes[template.key]
            elif self._running(template):
                result = rehearse_rollout(self._scheduler, self.owners, template, pods)
            elif unready or of_new_workloads or self._cluster.replaced.get(template.key):
                with self._cluster.dry_run():
                    for pod in pods:
                        self._cluster.discard(pod)
                    result = rehearse_rollout(self._scheduler, self.owners, template, [])
            else:
                continue
            only_scales = unready and self._updates.looks_unchanged(template)  # That wait precedes any later rollout.
            if only_scales or not result.stuck or result.is_unknown:
                result = self._with_old_pods(result, unready)
            yield result

    def _apply(self, queue: Queue, templates: Sequence[PodTemplateRef], with_scores: bool) -> Results:
        controllers = [self._controller(queue, template) for template in templates]
        self._updated.update(controller.template.key for controller in controllers if controller.old)
        self._create_bare_pods(queue, controllers)
        yield from self._settle(queue, controllers)
        if rejections := queue.quotas.lift():
            yield from self._continue_without_quotas(queue, controllers, rejections, with_scores)
        else:
            yield from self._conclude(queue, controllers, with_scores)
        for controller in controllers:
            pods = (*controller.pods.values(), *controller.old)
            self._pods[controller.template.key] = [pod for pod in pods if self._cluster.pods.node_of(pod) is not None]

    def _create_bare_pods(self, queue: Queue, controllers: Sequence[Controller]) -> None:
        """No controller tries a bare Pod again, so it needs its share before any old pod has stopped."""
        for controller in controllers:
            if controller.template.kind != "Pod" or _leaves_no_pods(controller.template):
                continue
            pod = controller.replicas[0].pod
            if not queue.quotas.exists(pod) and (rejection := self._cluster.quotas.rejection(pod.pod_info)):
                self.rejections[controller.template.key] = rejection

    def _continue_without_quotas(
        self, queue: Queue, controllers: Sequence[Controller], rejections: Mapping[WorkloadKey, str], with_scores: bool
    ) -> Results:
        """The finished workloads keep their results. The others show what happens once the quota is raised."""
        finished, unfinished = [], []
        for controller in controllers:
            key = controller.template.key
            if key in rejections and self._updates.needs_all_pods(controller.template):
                self.rejections[key] = rejections[key]
            if controller.missing:
                unfinished.append(controller)
            else:
                finished.append(controller)
        yield from self._conclude(queue, finished, with_scores)
        yield from self._settle(queue, unfinished)
        for controller in finished:
            if controller.missing:  # A rejected pod has preempted it, so a simulation of its next rollout would fail.
                self._updated.add(controller.template.key)
        yield from self._conclude(queue, unfinished, with_scores)

    def _settle(self, queue: Queue, controllers: Sequence[Controller]) -> Results:
        for controller, result in settle(queue, controllers):
            yield from self._indexed(controller.template, [result])

    def _conclude(self, queue: Queue, controllers: Sequence[Controller], with_scores: bool) -> Results:
        self._updated.update(controller.template.key for controller in controllers if controller.awaited)
        for controller in controllers:
            template = controller.template
            self.outcomes[template.key] = rollout_result(queue, controller)
            self.losses[template.key, template.path] = _losses(queue, controller)
            if template.kind != "DaemonSet":
                self.unreachable[template.key] = list(filter(controller.is_on_dead_node, controller.kept.values()))
            yield from self._indexed(template, self._kept(controller))
            yield from self._indexed(template, self._unfinished(controller, with_scores))
            yield from self._indexed(template, self._held_back(controller))

    def _controller(self, queue: Queue, template: PodTemplateRef) -> Controller:
        """Added replicas get the revision of those that stay, which decides about spreads and affinities."""
        pods, revision = self._running(template), NEW_REVISION
        is_comparable = template.role or self._template_counts[template.key] == 1
        names = self._updates.current_pods(template) if pods and is_comparable else set()
        current = pods if defers_template(template) else [pod for pod in pods if pod.name in names]
        for label in REVISION_LABELS.get(template.kind, ()):
            revision = next((pod.pod_info.labels.get(label, revision) for pod in pods if pod.name in names), revision)
        outdated = [] if current is pods else [pod for pod in pods if pod.name not in names]
        replicas, unstoppable = list(self._scheduler.replicas(template, revision)), self._unstoppable[template.key]
        if unstoppable and self._updates.looks_unchanged(template):  # Without a rollout, only a namesake waits.
            namesakes = {replica.pod.name for replica in replicas} if template.kind == "StatefulSet" else set()
            unstoppable = [pod for pod in unstoppable if pod.name in namesakes]
        return Controller(queue, template, replicas, current, outdated, unstoppable)

    def _running(self, template: PodTemplateRef) -> list[Pod]:
        """Return the pods of a workload, without those that finish, or that a taint of their node is about to evict."""
        pods = () if _leaves_no_pods(template) else self._cluster.replaced.get(template.key, ())
        if pods and template.role:
            names = {namespaced_name(pod)[1] for pod in self._updates.old_pods(template)}
            pods = [(pod, number) for pod, number in pods if pod.name in names]
        return [pod for pod, number in pods if template.kind == "DaemonSet" or not self._is_evicted(pod, number)]

    def _is_evicted(self, pod: Pod, number: int) -> bool:
        taints = (taint for taint in self._cluster.nodes[number].taints if taint.effect == NO_EXECUTE)
        return not all(map(pod.pod_info.tolerates_forever, taints))

    def _left_on_dead_nodes(self, template: PodTemplateRef) -> list[Pod]:
        """Return the pods that are deleted, or about to be, on nodes where none stops before the Node is deleted."""
        cluster = self._cluster
        if not cluster.unreachable or template.kind in ("DaemonSet", "Pod"):
            return []
        pods = (entry for entry in cluster.replaced.get(template.key, ()) if cluster.unreachable >> entry[1] & 1)
        evicted = [(pod, number) for pod, number in pods if self._is_evicted(pod, number)]
        left = (*cluster.unstoppable.get(template.key, ()), *evicted)
        return [Pod(pod.name, pod.pod_info, pod.node_name, terminating=True) for pod, _number in left]

    def _place_running_pods(self) -> None:
        """The pods of a custom resource without a known template stay, too."""
        running = [pod for template in self._distinct for pod in self._running(template)]
        for key, pods in self._cluster.replaced.items():
            running += [] if key in self._template_counts else [pod for pod, _number in pods]
        running += (pod for pods in self._unstoppable.values() for pod in pods)
        for pod in dict.fromkeys(running):
            self._cluster.place(pod, self._cluster.number[pod.node_name])

    def _pending_pods(self) -> Iterator[WorkloadKey]:
        """Yield the workload of each pod of the release that exists, but has no node."""
        for template in self._distinct:
            yield from (template.key for pod in self._updates.old_pods(template) if not field_at(pod, "spec.nodeName"))

    def _rivals(self) -> Iterator[Pod]:
        """Yield the Pending pods of other workloads that fit nowhere. They take the room that the release frees."""

        @cache
        def lacks_node(pod_info: PodInfo) -> bool:
            cycle = self._scheduler.new_cycle(pod_info)
            fit = find_feasible_nodes(cycle)
            return cycle.profile is not UNKNOWN_PROFILE and not (fit.feasible or fit.unknown)

        for pod in sorted(unassigned_pods(self._cluster.snapshot, self._cluster.gates), key=str):
            if ("Pod", pod.namespace, pod.name) not in self._template_counts and lacks_node(pod.pod_info):
                yield pod

    def _kept(self, controller: Controller) -> Iterator[SchedulingResult]:
        """A pod that keeps running passes no filter, so its node is the only feasible one."""
        for index, pod in sorted(controller.kept.items()):
            if (number := self._cluster.pods.node_of(pod)) is not None:
                replica = controller.replicas[index]
                replica = replica._replace(pod=Pod(pod.name, replica.pod.pod_info, pod.node_name), missing=())
                cycle = self._scheduler.new_cycle(replica.pod.pod_info)
                yield SchedulingResult(replica, cycle, FitResult(1 << number), number)

    def _unfinished(self, controller: Controller, with_scores: bool) -> Iterator[SchedulingResult]:
        """Try the replicas that do not run, without the old pods. If they fit then, only the rollout is at fault."""
        if not (missing := controller.missing):
            return
        if controller.awaited and self._updates.changes_nothing(controller.template):
            for replica in missing:
                blocked = f"{replica.pod.name} isn't created before {controller.awaited[0].name} has stopped"
                yield SchedulingResult(
                    replica, self._scheduler.new_cycle(replica.pod.pod_info), FitResult(), blocked=blocked
                )
            return
        with self._cluster.dry_run():
            for pod in (*controller.old, *(controller.pods.get(replica.number) for replica in missing)):
                if pod:
                    self._cluster.discard(pod)
            new = map(controller.with_free_name, missing)
            yield from Simulation(self._scheduler, with_scores).schedule_all(new, is_ordered(controller.template))

    def _held_back(self, controller: Controller, limit: Optional[int] = None) -> Iterator[SchedulingResult]:
        """Yield the failures of a changed template that the controller uses only after a pod is deleted."""
        if not self.is_held_back(controller.template):
            return
        with self._cluster.dry_run():
            for pod in controller.pods.values():
                self._cluster.discard(pod)
            replicas = controller.replicas[: None if controller.template.kind == "DaemonSet" else limit]
            results = Simulation(self._scheduler).schedule_all(replicas, is_ordered(controller.template))
            yield from (result for result in results if result.number is None)

    def is_held_back(self, template: PodTemplateRef) -> bool:
        """Return whether all pods keep running, although their template changes."""
        return self._updates.holds_pods(template) and self._updates.changes_pods(template)

    def _indexed(self, template: PodTemplateRef, results: Iterable[SchedulingResult]) -> Results:
        return ((index, result) for result in results for index in self._indexes[template.key, template.path])

    def _with_old_pods(self, result: RolloutResult, unready: Mapping[str, str]) -> RolloutResult:
        """Return the rollout as stuck if its controller waits for old pods that are `unready` or on dead nodes."""
        if unready:
            pods = ", ".join(f"{name} ({state})" for name, state in unready.items())
            message = f"with OrderedReady, the controller waits for {pods} before it replaces, adds or removes a pod"
            return result._replace(updated=0, stuck=DURING, message=message, is_unknown=False, unready_pods=[*unready])
        stranded = self._stranded_pods(result.template) if result.template.kind == "DaemonSet" else []
        if not result.limits.surge and len(stranded) >= max(result.limits.unavailable, 1):
            return waiting_for_dead_nodes(result._replace(updated=0), stranded)
        return result

    def _stranded_pods(self, template: PodTemplateRef) -> list[Pod]:
        """Return the pods of a changing DaemonSet that stay unavailable (daemon/update.go rollingUpdate)."""
        cluster = self._cluster
        if not (cluster.unreachable and self._updates.changes_pods(template)):
            return []
        pods = (*cluster.replaced.get(template.key, ()), *cluster.unstoppable.get(template.key, ()))
        return [pod for pod, number in pods if cluster.unreachable >> number & 1]

    def _runs_first(self, template: PodTemplateRef) -> bool:
        """Return whether a hook runs without the new pods. Pod affinity may need pods that are unknown."""
        is_apart = template.kind in ("Job", "Pod") and not template.group and runs_apart(template.owner)
        return is_apart and not next(self._scheduler.replicas(template)).pod.pod_info.affinity


def _losses(queue: Queue, controller: Controller) -> dict[Pod, list[Reason]]:
    """Return the victims that do not return. One that only lacks room does so once a Job or a hook has ended."""
    template = controller.template
    if template.replicas == 0 or template.kind == "CronJob":  # This release creates no pod.
        return {}
    ends = _leaves_no_pods(template) or bool(template.group and template.group.is_batch)
    losses = {}
    for victim in controller.victims:
        reasons = [reason for reason in harms(queue, victim) if not (ends and reason in _LACK_OF_ROOM)]
        if reasons and victim.node_name:
            losses[victim] = reasons
    return losses


def _leaves_no_pods(template: PodTemplateRef) -> bool:
    """Jobs and hooks finish and take turns, and a workload without replicas gets a pod only for the prediction."""
    is_hook = template.kind == "Pod" and bool(hook_events(template.owner))
    return (template.kind in JOB_KINDS and not template.group) or is_hook or template.replicas == 0
