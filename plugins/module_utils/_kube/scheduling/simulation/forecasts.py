# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What follows once a release has settled: how far its workloads can scale, and what becomes of their victims."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import islice
from typing import NamedTuple, Optional

from ...api.workloads import PodTemplateRef
from ..cluster.pod import Pod
from ..results.scheduler import Scheduler
from .gangs import GangStart
from .partners import Separation
from .sequence import Simulation
from .successors import Reason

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
    rolls_out: bool = False  # The release is known to replace its pods.
    all_run: bool = False  # The simulation of the release leaves none of its pods Pending.
    start: Optional[GangStart] = None  # of a job that needs its pods at once
    rejection: str = ""  # why a quota keeps a workload that runs from creating a pod
    losses: Mapping[Pod, Sequence[Reason]] = {}  # the victims that cost another workload a pod, and why
    separations: Sequence[Separation] = ()  # the pods that its rollout leaves behind
    unreachable: Sequence[Pod] = ()  # its pods that stay on a dead node, because they tolerate that forever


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
