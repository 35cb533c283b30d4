# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether the next rollout of each workload comes to its end."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, Optional

from ...api.workloads import PodTemplateRef
from ..results.scheduler import Scheduler
from .deployment_rollouts import roll_deployment
from .rollout_result import RolloutResult
from .set_rollouts import roll_daemons, roll_ordinals

Roll = Callable[[Scheduler, PodTemplateRef], Optional[RolloutResult]]
_KINDS: dict[str, Roll] = {
    "DaemonSet": roll_daemons,
    "Deployment": roll_deployment,
    "StatefulSet": roll_ordinals,
}


def rollouts_of(judging: Scheduler, refs: list[PodTemplateRef]) -> Iterator[dict[str, Any]]:
    """One entry for each workload that replaces its own pods: whether that ends in the cluster as it is."""
    for ref in refs:
        roll = _KINDS.get(ref.kind)
        if roll is None or ref.replicas == 0:
            continue
        with judging.cluster.dry_run():
            course = roll(judging, ref)
            if course is not None:
                yield {"kind": ref.kind, "namespace": ref.namespace, "name": ref.name, **course.told(judging)}
