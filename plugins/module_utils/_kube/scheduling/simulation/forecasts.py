# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What follows once a release has settled: how far its workloads can scale, and what becomes of their victims."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from itertools import islice
from typing import NamedTuple, Optional

from ...api.workloads import PodTemplateRef
from ..cluster.pod import Pod
from ..results.replicas import Replica
from ..results.scheduler import Scheduler
from .evictions import read_evictables
from .sequence import Simulation

MAX_ADDED_PODS = 2000  # A maximum beyond this stands for "no limit", and would take long to simulate.


class Ceiling(NamedTuple):
    """The number of pods that fit, and the scheduler's message for the next one."""

    pods: int
    message: str


class Forecast(NamedTuple):
    """What the simulations predict for one workload."""

    nodes: Sequence[str] = ()  # of each pod that gets one, after the rollout
    ceiling: Optional[Ceiling] = None  # set if the maximum of its autoscaler does not fit
    victims: Mapping[str, str] = {}  # the fate of each pod that it preempts, by `namespace/name`
    has_profile: bool = True  # False if no known profile has its schedulerName


def scaling_ceiling(scheduler: Scheduler, template: PodTemplateRef, maximum: int) -> Optional[Ceiling]:
    """Add pods to a placed workload, and return where that ends, or None if `maximum` fit. The cluster is unchanged."""
    simulation, placed = Simulation(scheduler), template.replicas or 0
    replicas = scheduler.replicas(template._replace(replicas=maximum))
    with scheduler.cluster.dry_run():
        for replica in islice(replicas, placed, placed + MAX_ADDED_PODS):
            result = simulation.schedule(replica)
            if result.number is None and not simulation.preempt(result):
                return Ceiling(replica.number, scheduler.failure(result).message)
    return None


def victim_fates(scheduler: Scheduler, victims: Iterable[Pod]) -> dict[str, str]:
    """Schedule the replacements of preempted pods, and return a phrase for each. The cluster is unchanged."""
    cluster, simulation, fates = scheduler.cluster, Simulation(scheduler), {}
    existing, _budgets = read_evictables(cluster.snapshot)
    with cluster.dry_run():
        for victim in sorted(victims, key=lambda pod: -pod.pod_info.priority):
            cluster.discard(victim)
            pod_info = victim.pod_info
            if evictable := existing.get((victim.namespace, victim.name)):
                if not evictable.controller.kind:
                    fates[str(victim)] = "no controller recreates it"
                    continue
                pod_info = evictable.replacement(victim, cluster.snapshot)
            result = simulation.schedule(Replica(Pod(victim.name, pod_info)))
            if result.number is not None:
                fates[str(victim)] = f"its replacement runs on {cluster.names[result.number]}"
            elif nomination := simulation.preempt(result):
                fates[str(victim)] = f"its replacement preempts {nomination.victims[0]} on {nomination.node}"
            else:
                fates[str(victim)] = "its replacement stays Pending"
    return fates
