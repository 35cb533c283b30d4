# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply all workloads of a release to a cluster in which some of them already run.

First predict the state in which the cluster settles. Then check that each rollout can reach it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import nullcontext

from ...api.objects import field_at, text
from ...api.workloads import JOB_KINDS, PodTemplateRef, WorkloadKey
from ..cluster.node_set import node_set
from ..cluster.pod import Pod
from ..cluster.snapshot import namespaced_name
from ..cluster.updates import Updates, hook_events, runs_apart, runs_before_update
from ..framework import UNREACHABLE
from ..results.scheduler import Scheduler, SchedulingResult
from .rollouts import DURING, Rollout, RolloutResult, rolls_out
from .sequence import Simulation


class Release:
    """The workloads of a release. The scheduler's cluster lacks the pods that they replace."""

    def __init__(self, scheduler: Scheduler, templates: Sequence[PodTemplateRef], updates: Updates) -> None:
        self._scheduler = scheduler
        self._cluster = scheduler.cluster
        self._templates = templates
        self._updates = updates
        self._first_pods = [next(scheduler.replicas(template), None) for template in templates]
        self._new_pods: dict[WorkloadKey, list[Pod]] = {}

    def schedule(self, with_scores: bool) -> Iterator[tuple[int, SchedulingResult]]:
        """Yield the result of each pod with the index of its template. The order of the files decides only ties."""
        simulation = Simulation(self._scheduler, with_scores, preempts=True)
        hooks = [index for index in range(len(self._templates)) if self._runs_first(index)]
        for index in hooks:
            with self._cluster.dry_run():
                self._restore_before(self._templates[index])
                yield from ((index, result) for result in simulation.schedule_workload(self._templates[index]))
        held = [index for index, template in enumerate(self._templates) if self._updates.holds_pods(template)]
        for template in {self._templates[index].key: self._templates[index] for index in held}.values():
            self._keep_old_pods(template)
        for index in self._order({*hooks, *held}):
            template = self._templates[index]
            with self._cluster.dry_run() if _leaves_no_pods(template) else nullcontext():
                for result in simulation.schedule_workload(template):
                    self._new_pods.setdefault(template.key, []).append(result.replica.pod)
                    yield index, result
        for index in held:  # Predict what happens when their pods are deleted.
            with self._cluster.dry_run():
                for pod in self._new_pods.get(self._templates[index].key, ()):
                    self._cluster.discard(pod)
                yield from ((index, result) for result in simulation.schedule_workload(self._templates[index]))

    def rollouts(self, of_new_workloads: bool) -> Iterator[RolloutResult]:
        """After `schedule`, yield the rollout of each running workload, and optionally the next one of the others."""
        for template in filter(rolls_out, self._templates):
            old_pods = self._cluster.replaced.get(template.key, [])
            unready = self._updates.blocking_pods(template)
            if old_pods or unready or of_new_workloads:
                with self._cluster.dry_run():
                    for pod in self._new_pods.get(template.key, ()):
                        self._cluster.discard(pod)
                    for pod, number in old_pods:
                        self._restore(pod, number)
                    result = Rollout(self._scheduler, template, old_pods).run()
                yield result if result.stuck and not result.is_unknown else self._with_old_pods(result, unready)

    def _with_old_pods(self, result: RolloutResult, unready: Mapping[str, str]) -> RolloutResult:
        """Return the rollout as stuck if its controller waits for old pods that are `unready` or on dead nodes."""
        stranded = self._stranded_pods(result.template) if result.template.kind == "DaemonSet" else []
        if unready:
            pods = ", ".join(f"{name} ({state})" for name, state in unready.items())
            message = f"with OrderedReady, the controller replaces no pod before all are ready, and it waits for {pods}"
        elif not result.limits.surge and len(stranded) >= max(result.limits.unavailable, 1):
            count = f"{len(stranded)} of its pods, such as {stranded[0]}," if stranded[1:] else f"its pod {stranded[0]}"
            message = f"maxUnavailable is {result.limits.unavailable}, and {count} cannot stop on an unreachable node"
        else:
            return result
        waits_for = list(unready or stranded)
        return result._replace(updated=0, stuck=DURING, message=message, is_unknown=False, unready_pods=waits_for)

    def _stranded_pods(self, template: PodTemplateRef) -> list[str]:
        """Return the pods of a changing DaemonSet that stay unavailable (daemon/update.go rollingUpdate)."""
        cluster = self._cluster
        dead = {node.name for node in cluster.nodes if any(taint.key == UNREACHABLE.key for taint in node.taints)}
        pods = cluster.snapshot.replaced.get(template.key, ()) if dead and self._updates.changes_pods(template) else ()
        return [namespaced_name(pod)[1] for pod in pods if text(field_at(pod, "spec.nodeName")) in dead]

    def stays_on_cordoned_node(self, template: PodTemplateRef) -> bool:
        """Return whether all replicas run and look unchanged, while a cordon would keep one from being replaced."""
        nodes = [number for _pod, number in self._cluster.replaced.get(template.key, ())]
        is_complete = template.replicas is not None and len(nodes) >= template.replicas
        return bool(is_complete and node_set(nodes) & self._cluster.cordoned) and self._updates.looks_unchanged(
            template
        )

    def _runs_first(self, index: int) -> bool:
        """Return whether a hook runs without the new pods. Pod affinity may need pods that are unknown."""
        template, first = self._templates[index], self._first_pods[index]
        is_apart = template.kind in ("Job", "Pod") and runs_apart(template.owner)
        return is_apart and first is not None and not first.pod.pod_info.affinity

    def _keep_old_pods(self, template: PodTemplateRef) -> None:
        """Place the old pods again, except the highest ordinals of a workload that shrinks."""
        pods = sorted(self._cluster.replaced.get(template.key, ()), key=lambda each: (len(each[0].name), each[0].name))
        for pod, number in pods[: template.replicas]:
            self._cluster.place(pod, number)
            self._new_pods.setdefault(template.key, []).append(pod)

    def _restore_before(self, hook: PodTemplateRef) -> None:
        """Place the old pods of all workloads again if the hook runs before an update."""
        keys = dict.fromkeys(each.key for each in self._templates if not hook_events(each.owner))
        if not runs_before_update(hook.owner):
            return
        for key in keys:
            for pod, number in self._cluster.replaced.get(key, ()):
                self._cluster.place(pod, number)

    def _order(self, done: set[int]) -> Iterator[int]:
        """Postpone the workloads that wait for other pods, because the scheduler tries pending pods again."""
        remaining = sorted((index for index in range(len(self._templates)) if index not in done), key=self._rank)
        while remaining:
            postponed = []
            for index in remaining:
                if self._waits_for_others(index):
                    postponed.append(index)
                else:
                    yield index
            if len(postponed) == len(remaining):
                break
            remaining = postponed
        yield from remaining

    def _rank(self, index: int) -> tuple[int, ...]:
        """Running pods keep their room. The scheduler's queue sorts the others by priority."""
        template, first = self._templates[index], self._first_pods[index]
        running = len(self._cluster.replaced.get(template.key, ()))
        grows = (template.replicas or 0) > running
        stays = running and not grows and not self._updates.changes_pods(template)
        priority = first.pod.pod_info.priority if first else 0
        return _leaves_no_pods(template), not running, not stays, bool(running and grows), -priority

    def _waits_for_others(self, index: int) -> bool:
        first = self._first_pods[index]
        pod = first.pod.pod_info if first else None
        if pod is None or not (pod.affinity or (pod.node_name and pod.claim_names)):
            return False
        return not all(result.fit.feasible for result in list(self._scheduler.predict(self._templates[index])))

    def _restore(self, pod: Pod, number: int) -> None:
        """Place an old pod again. New pods that were given its room are still pending at this time."""
        cluster = self._cluster
        cluster.place(pod, number)
        for other in [each for each in reversed(cluster.pods.by_node[number]) if not each.node_name]:
            if all(cluster.free(resource).amounts[number] >= 0 for resource in pod.pod_info.requests):
                break
            cluster.remove(other, number)


def _leaves_no_pods(template: PodTemplateRef) -> bool:
    """Jobs and hooks finish and take turns, and a workload without replicas gets a pod only for the prediction."""
    is_hook = template.kind == "Pod" and bool(hook_events(template.owner))
    return template.kind in JOB_KINDS or is_hook or template.replicas == 0
