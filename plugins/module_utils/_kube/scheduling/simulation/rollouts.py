# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Predict whether the next rollout of a Deployment, StatefulSet or DaemonSet finishes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ...api.objects import Object, field_at, mapping
from ...api.selectors import selects
from ...api.workloads import PodTemplateRef, pod_templates
from ..cluster.pod import Pod
from ..cluster.terms import pod_selector
from ..results.replicas import OLD_REVISION, REVISION_LABELS
from ..results.scheduler import UNKNOWN_PROFILE, Scheduler, SchedulingResult
from .controllers import Controller, settle
from .queue import Queue
from .rollout_limits import RolloutLimits, update_strategy
from .successors import Owners
from .victims import outcome

BEFORE, DURING = "before", "during"


class RolloutResult(NamedTuple):
    """A simulated rollout. It is stuck BEFORE if an old pod does not fit, and DURING if a new pod does not."""

    template: PodTemplateRef
    limits: RolloutLimits
    updated: int
    desired: int
    stuck: str = ""
    message: str = ""
    victims: Sequence[Pod] = ()  # preempted by new pods
    attached_claim: str = ""  # the claim that an old pod keeps from the new one
    is_unknown: bool = False  # It stops at a pod that depends on missing objects.
    unready_pods: Sequence[str] = ()  # The controller waits for these old pods.
    dead_nodes: Sequence[str] = ()  # It waits for pods that cannot stop on these.
    fates: Mapping[str, str] = {}  # of the victims, by `namespace/name`
    is_rejected: bool = False  # A quota keeps the controller from creating the next pod.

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
    owners = Owners(scheduler.cluster)
    for template in filter(rolls_out, templates):
        selector = pod_selector(mapping(template.owner.get("spec")).get("selector"))
        pods = (pod for pod, _number in scheduler.cluster.pods if pod.namespace == template.namespace)
        old_pods = [pod for pod in pods if selects(selector, pod.pod_info.labels)]
        yield rehearse_rollout(scheduler, owners, template, old_pods)


def restart_finishes(scheduler: Scheduler, workload: Object) -> bool:
    """Return whether `kubectl rollout restart` replaces all pods of a stored workload, and preempts none."""
    if workload.get("kind") not in ("Deployment", "StatefulSet") or not field_at(workload, "spec.template"):
        return False
    if field_at(workload, "spec.updateStrategy.rollingUpdate.partition"):
        return False
    rollouts = list(simulate_rollouts(scheduler, pod_templates({**workload, "apiVersion": ""})))
    return any(rollout.finishes and not rollout.victims for rollout in rollouts)


def rehearse_rollout(scheduler: Scheduler, owners: Owners, template: PodTemplateRef, old: list[Pod]) -> RolloutResult:
    """Replace the placed pods `old`, or else a revision that is placed first. The cluster is unchanged afterward."""
    queue, known = Queue(scheduler, owners), {pod: owners.of_manifests.get(pod) for pod in old}
    with scheduler.cluster.dry_run():
        if not old:
            first = Controller(queue, template, list(scheduler.replicas(template, OLD_REVISION)))
            list(settle(queue, [first]))
            if first.missing:
                return rollout_result(queue, first)._replace(stuck=BEFORE, updated=0)
            old = list(first.pods.values())
        controller = Controller(queue, template, list(scheduler.replicas(template)), outdated=old)
        list(settle(queue, [controller]))
        owners.of_manifests.update((pod, owner) for pod, owner in known.items() if owner)
        return rollout_result(queue, controller)


def rollout_result(queue: Queue, controller: Controller) -> RolloutResult:
    """Return how far a controller has come, once the cluster has settled."""
    scheduler, victims = queue.scheduler, controller.victims
    desired, missing = max(len(controller.replicas) - controller.partition, 0), controller.missing
    fates = {str(victim): outcome(queue, victim) for victim in victims}
    updated = max(desired - len(missing), 0)
    result = RolloutResult(controller.template, controller.limits, updated, desired, victims=victims, fates=fates)
    if controller.attached:
        node, claim = scheduler.cluster.names[controller.attached[0]], controller.attached[1]
        message = f"Multi-Attach error: the new pod gets {node}, but an old pod uses claim {claim} on another node"
        return result._replace(stuck=DURING, message=message, attached_claim=claim)
    if controller.awaited:
        return waiting_for_dead_nodes(result, controller.awaited)
    pending = [pod for pod in (*controller.pods.values(), *controller.old) if pod in queue.pending]
    if pending and (rejection := queue.quotas.rejection(pending[0])):
        return result._replace(stuck=DURING, message=rejection, is_rejected=True)
    step: Optional[SchedulingResult] = queue.attempt(pending[0]) if pending else controller.unknown
    if step is None:
        return result
    waiting = scheduler.waiting_reason(step.cycle)
    is_unknown = bool(waiting or step.fit.unknown) or step.cycle.profile is UNKNOWN_PROFILE
    return result._replace(stuck=DURING, message=waiting or scheduler.failure(step).message, is_unknown=is_unknown)


def waiting_for_dead_nodes(result: RolloutResult, pods: Sequence[Pod]) -> RolloutResult:
    """Return a rollout as stuck at pods on dead nodes."""
    nodes = sorted({pod.node_name for pod in pods})
    which = f"{len(pods)} of its pods, such as {pods[0].name}," if pods[1:] else f"its pod {pods[0].name}"
    message = f"{which} cannot stop on the unreachable {'nodes' if nodes[1:] else 'node'} {', '.join(nodes)}"
    return result._replace(stuck=DURING, message=message, is_unknown=False, dead_nodes=nodes)


def rolls_out(template: PodTemplateRef) -> bool:
    """Return whether the controller replaces the pods when the template changes."""
    on_delete = template.kind != "Deployment" and update_strategy(template).get("type") == "OnDelete"
    paused = mapping(template.owner.get("spec")).get("paused") is True
    return template.kind in REVISION_LABELS and template.replicas != 0 and not (on_delete or paused)
