# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The replicas that a HorizontalPodAutoscaler may add. A maximum that fits today must still fit after a removal."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple, Optional

from ...api.objects import field_at, int_or_default
from ...api.workloads import PodTemplateRef, WorkloadKey
from ..cluster.cache import Cluster
from ..cluster.node_set import NodeSet
from ..cluster.pod import Pod, PodInfo
from ..cluster.snapshot import namespaced_name
from ..cluster.updates import AUTOSCALER, scale_target
from ..results.scheduler import Scheduler
from ..simulation.forecasts import MAX_ADDED_PODS, scaling_ceiling
from ..simulation.queue import Queue
from ..simulation.successors import Owners
from ..simulation.survival import settled, without_nodes
from .headroom import Headroom
from .idle import stored_templates


class Maximum(NamedTuple):
    """An autoscaler, its target with the replicas of today, and one of its next pods."""

    autoscaler: WorkloadKey
    template: PodTemplateRef
    pod_info: PodInfo
    replicas: int

    @property
    def added(self) -> int:
        return self.replicas - (self.template.replicas or 0)


class AutoscaledWorkloads:
    """Those whose maximum fits today, each with the other workloads as they are."""

    def __init__(self, scheduler: Scheduler, headroom: Headroom) -> None:
        self._scheduler = scheduler
        self._maxima = [
            each
            for each in _maxima(scheduler)
            if headroom.fits(each.pod_info, each.added) or not scaling_ceiling(scheduler, each.template, each.replicas)
        ]

    def in_doubt(self, headroom: Optional[Headroom] = None, removed: NodeSet = 0) -> list[Maximum]:
        """Return the maxima for which no bound shows that they fit after a removal."""
        return [each for each in self._maxima if not (headroom and headroom.fits(each.pod_info, each.added, removed))]

    def fitting(self, maximum: Maximum) -> int:
        """Return how many of its replicas fit now."""
        ceiling = scaling_ceiling(self._scheduler, maximum.template, maximum.replicas)
        return ceiling.pods if ceiling else maximum.replicas


def lowered_maxima(scheduler: Scheduler, owners: Owners, nodes: NodeSet) -> list[tuple[Maximum, int]]:
    """Return the maxima that fit today but not after the removal of some nodes, each with the replicas that do."""
    if not scheduler.cluster.snapshot.of(AUTOSCALER):
        return []
    with settled(scheduler, owners, nodes):
        autoscaled = AutoscaledWorkloads(scheduler, Headroom(scheduler, owners))
        with without_nodes(Queue(scheduler, owners), nodes, deleted=True):
            counts = [(maximum, autoscaled.fitting(maximum)) for maximum in autoscaled.in_doubt()]
    return [(maximum, count) for maximum, count in counts if count < maximum.replicas]


def _maxima(scheduler: Scheduler) -> Iterator[Maximum]:
    """An autoscaler leaves a workload with zero replicas alone."""
    snapshot = scheduler.cluster.snapshot
    kinds = ("Deployment", "ReplicaSet", "StatefulSet") if snapshot.of(AUTOSCALER) else ()
    targets = {(kind, *namespaced_name(document)): document for kind in kinds for document in snapshot.of(kind)}
    for autoscaler in snapshot.of(AUTOSCALER):
        namespace, name = namespaced_name(autoscaler)
        most = int_or_default(field_at(autoscaler, "spec.maxReplicas"))
        if target := targets.get(scale_target(autoscaler, namespace)):
            for template, pod_info in stored_templates(scheduler, target):
                maximum = Maximum((AUTOSCALER, namespace, name), template, pod_info, most)
                if template.replicas and maximum.added > 0 and _is_within_quotas(scheduler.cluster, maximum):
                    yield maximum


def _is_within_quotas(cluster: Cluster, maximum: Maximum) -> bool:
    pod_info, quotas = maximum.pod_info, cluster.quotas
    if pod_info.namespace not in quotas.accounts:
        return True
    with cluster.dry_run():
        for _number in range(min(maximum.added, MAX_ADDED_PODS)):
            if quotas.rejection(pod_info):
                return False
            quotas.reserve(Pod("", pod_info), pod_info)
    return True
