# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which pods a controller may create and delete next, after its pod template has changed.

`simulation/rollouts.py` follows one order of these steps. Sources, Kubernetes 1.28 to 1.38, in pkg/controller:
deployment/rolling.go, statefulset/stateful_set_control.go and daemon/update.go.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple, Optional

from ...api.objects import field_at, int_or_default
from ...api.workloads import PodTemplateRef
from ..cluster.pod import Pod
from ..cluster.volume_controller import create_claims
from ..results.replicas import NEW_REVISION
from ..simulation.rollout_limits import daemon_set_limits, deployment_limits, stateful_set_limits
from ..simulation.rollouts import rolls_out
from .outcomes import Pods
from .running import RunningCluster


class Progress(NamedTuple):
    """A moment of a rollout. The other new pods have a node."""

    old: Pods  # with or without a node
    leaving: Pods
    future: Pods  # the new pods that the controller has not created yet
    queued: Pods  # the new pods without a node

    def lacks(self, pod: Pod) -> bool:
        """Return whether a new pod has no node yet."""
        return pod in self.future or pod in self.queued


class Replacer:
    """Creates the `new` pods in place of the Pending ones that are `gone`, and leaves all other pods alone."""

    def __init__(self, gone: Pods, new: Pods) -> None:
        self.gone, self.new = gone, new
        self.old: Pods = ()  # the further pods that it replaces
        self.asked = new  # One of these stands for the pod that the user has asked about.

    def creation(self, progress: Progress) -> Optional[Pod]:
        """Return a pod that it creates now."""
        return next(iter(progress.future), None)

    def deletions(self, progress: Progress) -> Pods:
        """Return the pods of which it may delete any one now."""
        return ()


class _Deployment(Replacer):
    def __init__(self, template: PodTemplateRef, old: Pods, new: Pods) -> None:
        super().__init__((), new)
        self.old, self._limits = old, deployment_limits(template)
        self._recreates = field_at(template.owner, "spec.strategy.type") == "Recreate"

    def creation(self, progress: Progress) -> Optional[Pod]:
        if self._recreates and (progress.old or progress.leaving):
            return None
        return super().creation(progress) if len(progress.old) - len(progress.future) < self._limits.surge else None

    def deletions(self, progress: Progress) -> Pods:
        if len(progress.old) + self._limits.unavailable <= len(progress.future) + len(progress.queued):
            return ()
        pods = [pod for pod in progress.old if not _is_available(pod)] or progress.old
        return tuple({(pod.pod_info, pod.node_name): pod for pod in pods}.values())


class _OneForOne(Replacer):
    """Each new pod has at most one predecessor, on the same node or with the same name."""

    def __init__(self, gone: Pods, predecessors: Mapping[Pod, Optional[Pod]]) -> None:
        super().__init__(gone, tuple(predecessors))
        self.old, self._predecessors = tuple(filter(None, predecessors.values())), predecessors

    def _may_follow(self, pod: Pod, progress: Progress) -> bool:
        old = self._predecessors[pod]
        return old is None or all(other.name != old.name for other in (*progress.old, *progress.leaving))

    def _is_down(self, pod: Pod, progress: Progress) -> bool:
        """Return whether neither a new pod nor its predecessor is available."""
        old = self._predecessors[pod]
        return progress.lacks(pod) and not (old and old in progress.old and _is_available(old))


class _DaemonSet(_OneForOne):
    def __init__(self, template: PodTemplateRef, pods: Pods, predecessors: Mapping[Pod, Optional[Pod]]) -> None:
        super().__init__(tuple(pod for pod in pods if not pod.node_name), predecessors)
        self.old = tuple(pod for pod in pods if pod.node_name)  # also on the nodes that it no longer selects
        self._limits = daemon_set_limits(template, len(predecessors))

    def creation(self, progress: Progress) -> Optional[Pod]:
        may_surge = sum(self._predecessors[pod] in progress.old for pod in progress.queued) < self._limits.surge
        return next((pod for pod in progress.future if may_surge or self._may_follow(pod, progress)), None)

    def deletions(self, progress: Progress) -> Pods:
        may_stop = sum(self._is_down(pod, progress) for pod in self.new) < self._limits.unavailable
        needed = {self._predecessors[pod] for pod in (*progress.future, *progress.queued)}
        return tuple(pod for pod in progress.old if may_stop or pod not in needed or not _is_available(pod))


class _StatefulSet(_OneForOne):
    def __init__(self, is_ordered: bool, batch: int, gone: Pod, predecessors: Mapping[Pod, Optional[Pod]]) -> None:
        super().__init__((gone,), predecessors)
        self._is_ordered, self._batch = is_ordered, batch

    def creation(self, progress: Progress) -> Optional[Pod]:
        down = [pod for pod in self.new if self._is_down(pod, progress)]
        due = down[:1] if self._is_ordered else down
        return next((pod for pod in due if pod in progress.future and self._may_follow(pod, progress)), None)

    def deletions(self, progress: Progress) -> Pods:
        if self._is_ordered and any(self._is_down(pod, progress) for pod in self.new):
            return ()
        updating = 0
        for pod in reversed(self.new):
            old = self._predecessors[pod]
            if old and old in progress.old:
                return (old,) if updating < self._batch else ()
            updating += progress.lacks(pod)
        return ()


def replacer_for(running: RunningCluster, pending: Pod, template: PodTemplateRef) -> Replacer:
    """Return what replaces the pods once the workload of a Pending pod has a template. It creates their claims.

    Unless the controller replaces the Pending pod itself, the user deletes it.
    """
    kind, new = template.kind, {}
    for replica in running.scheduler.replicas(template):
        create_claims(running.cluster.storage, replica.claims)
        name = replica.pod.name if kind == "StatefulSet" else f"{replica.pod.name}-{NEW_REVISION}"
        new[replica.daemon_node or name] = Pod(name, replica.pod.pod_info)
    pods = tuple(pod if pod.node_name else running.successor(pod) for pod in running.workloads[template.key])
    if kind == "Deployment":
        return _Deployment(template, pods, tuple(new.values()))
    if kind not in ("DaemonSet", "StatefulSet"):
        return Replacer((pending,), tuple(new.values())[:1])
    partition = int_or_default(field_at(template.owner, "spec.updateStrategy.rollingUpdate.partition"))
    new = dict(list(new.items())[partition:])
    asked = new.get(running.daemon_node(pending) or pending.name)
    if asked is None or not rolls_out(template):
        return Replacer((pending,), (asked,) if asked else ())
    old = {pod.node_name if kind == "DaemonSet" else pod.name: pod for pod in pods if pod.name != pending.name}
    predecessors = {pod: old.get(place) for place, pod in new.items()}
    replacer: Replacer
    if kind == "DaemonSet":
        replacer = _DaemonSet(template, pods, predecessors)
    else:
        is_ordered = field_at(template.owner, "spec.podManagementPolicy") != "Parallel"
        batch = stateful_set_limits(template, running.cluster.gates).unavailable
        replacer = _StatefulSet(is_ordered, batch, pending, predecessors)
    replacer.asked = (asked,)
    return replacer


def _is_available(pod: Pod) -> bool:
    return bool(pod.node_name) and pod.ready
