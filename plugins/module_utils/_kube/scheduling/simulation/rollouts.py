# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict whether the next rollout of a Deployment, StatefulSet or DaemonSet finishes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Any, NamedTuple, Optional

from ...api.objects import int_or_default, mapping
from ...api.selectors import selects
from ...api.workloads import PodTemplateRef
from ..cluster.pod import Pod
from ..cluster.terms import pod_selector
from ..results.replicas import NEW_REVISION, OLD_REVISION, REVISION_LABELS, Replica
from ..results.scheduler import Scheduler, SchedulingResult
from .rollout_limits import RolloutLimits, daemon_set_limits, deployment_limits, stateful_set_limits, update_strategy
from .sequence import Simulation

BEFORE, DURING = "before", "during"


class RolloutResult(NamedTuple):
    """A simulated rollout. It is stuck BEFORE if an old pod does not fit, and DURING if a new pod does not."""

    template: PodTemplateRef
    limits: RolloutLimits
    updated: int
    desired: int
    stuck: str = ""
    message: str = ""

    @property
    def finishes(self) -> bool:
        return not self.stuck and self.updated >= self.desired

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `rollouts`."""
        return {
            "kind": self.template.kind,
            "namespace": self.template.namespace,
            "name": self.template.name,
            **self.limits._asdict(),
            "finishes": self.finishes,
            "updated": self.updated,
            "wanted": self.desired,
            "stuck": self.stuck,
            "message": self.message,
        }


def simulate_rollouts(scheduler: Scheduler, templates: Iterable[PodTemplateRef]) -> Iterator[RolloutResult]:
    """Yield the result of each workload that replaces its pods itself. Each starts from the same cluster."""
    for template in templates:
        on_delete = template.kind != "Deployment" and update_strategy(template).get("type") == "OnDelete"
        if template.kind in REVISION_LABELS and template.replicas != 0 and not on_delete:
            with scheduler.cluster.dry_run():
                yield _Rollout(scheduler, template).run()


class _Rollout:
    """The `_roll` methods yield the result of each new pod; `run` stops at the first that has no node."""

    def __init__(self, scheduler: Scheduler, template: PodTemplateRef) -> None:
        self._scheduler = scheduler
        self._cluster = scheduler.cluster
        self._template = template
        self._simulation = Simulation(scheduler)
        self._replicas = list(scheduler.replicas(template))
        selector = pod_selector(mapping(template.owner.get("spec")).get("selector"))
        self._old_pods = [
            (pod, number)
            for pod, number in self._cluster.pods
            if pod.namespace == template.namespace and selects(selector, pod.pod_info.labels)
        ]

    def run(self) -> RolloutResult:
        template, desired = self._template, len(self._replicas)
        if template.kind == "Deployment":
            limits, desired = deployment_limits(template), template.replicas or 0
            steps = self._roll_deployment(limits, desired)
        elif template.kind == "DaemonSet":
            limits = daemon_set_limits(template, desired)
            steps = self._roll_daemon_set(limits)
        else:
            partition = int_or_default(mapping(update_strategy(template).get("rollingUpdate")).get("partition"))
            limits, desired = stateful_set_limits(template, self._cluster.gates), max(desired - partition, 0)
            steps = self._roll_stateful_set(limits, partition)
        failed = None if self._old_pods else self._place_old_pods()
        if failed:
            return RolloutResult(template, limits, 0, desired, BEFORE, self._scheduler.failure(failed).message)
        updated = 0
        for step in steps:
            if step.number is None:
                return RolloutResult(template, limits, updated, desired, DURING, self._scheduler.failure(step).message)
            updated += 1
        return RolloutResult(template, limits, updated, desired)

    def _place_old_pods(self) -> Optional[SchedulingResult]:
        """Place an old revision of a workload that does not run yet. Return the first pod that does not fit."""
        kind = self._template.kind
        revision = dict.fromkeys(REVISION_LABELS[kind], OLD_REVISION)
        for replica in self._replicas:
            name = replica.pod.name if kind == "StatefulSet" else f"{replica.pod.name}-{OLD_REVISION}"
            pod = Pod(name, replace(replica.pod.pod_info, labels={**replica.pod.pod_info.labels, **revision}))
            result = self._simulation.schedule(replica._replace(pod=pod))
            if result.number is None:
                return result
            self._old_pods.append((pod, result.number))
        return None

    def _schedule_new(self, replica: Replica) -> SchedulingResult:
        pod = Pod(f"{replica.pod.name}-{NEW_REVISION}", replica.pod.pod_info)
        return self._simulation.schedule(replica._replace(pod=pod))

    def _roll_deployment(self, limits: RolloutLimits, desired: int) -> Iterator[SchedulingResult]:
        """Scale up within maxSurge, and down within maxUnavailable to make room (deployment/rolling.go)."""
        old, updated = self._old_pods, 0
        while updated < desired:
            can_scale_down = old and len(old) + updated > desired - limits.unavailable
            can_scale_up = len(old) + updated < desired + limits.surge
            result = self._schedule_new(self._replicas[updated]) if can_scale_up else None
            if result and (result.number is not None or not can_scale_down):
                yield result
                updated += 1
            elif can_scale_down:
                self._cluster.remove(*old.pop())
            else:
                return

    def _roll_stateful_set(self, limits: RolloutLimits, partition: int) -> Iterator[SchedulingResult]:
        """Replace batches of pods from the highest ordinal down to the partition (stateful_set_control.go)."""
        for end in range(len(self._replicas), min(partition, len(self._replicas)), -limits.unavailable):
            batch = self._replicas[max(partition, end - limits.unavailable) : end]
            for replica in batch:
                self._cluster.remove_existing(replica.pod)
            yield from map(self._simulation.schedule, batch)

    def _roll_daemon_set(self, limits: RolloutLimits) -> Iterator[SchedulingResult]:
        """Replace the pods node by node. With maxSurge, the new pod starts beside the old one (daemon/update.go)."""
        by_node: dict[str, list[tuple[Pod, int]]] = {}
        for pod, number in self._old_pods:
            by_node.setdefault(self._cluster.names[number], []).append((pod, number))
        for replica in self._replicas:
            if limits.surge:
                yield self._schedule_new(replica)
            for pod, number in by_node.get(replica.daemon_node, ()):
                self._cluster.remove(pod, number)
            if not limits.surge:
                yield self._schedule_new(replica)
