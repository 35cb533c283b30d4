# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Running pods whose required pod affinity a rollout breaks. The scheduler checks that affinity only once."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import NamedTuple, Optional

from ...api.objects import PodTerm
from ...api.workloads import WorkloadKey
from ..cluster.cache import Cluster
from ..cluster.pod import Pod
from ..filtering import find_feasible_nodes
from ..results.scheduler import Scheduler
from .successors import Owners


class Separation(NamedTuple):
    """A pod that keeps its node, although no pod that it requires is near anymore."""

    workload: WorkloadKey
    pod: str
    node: str
    can_follow: bool  # After a restart, its successor gets a node.


def dependents(cluster: Cluster, released: Mapping[Pod, WorkloadKey]) -> dict[Pod, WorkloadKey]:
    """Return the pods whose affinity is met, each with the workload of a `released` pod that it selects."""

    @cache
    def partner(terms: Sequence[PodTerm]) -> Optional[WorkloadKey]:
        matcher = cluster.matcher(terms)
        candidates = cluster.pods.with_labels(matcher.index_labels)
        return next((released[pod] for pod, _number in candidates if pod in released and matcher.matches(pod)), None)

    found = {}
    for pod, number in cluster.pods:
        terms = () if pod.terminating else pod.pod_info.affinity
        if terms and (workload := partner(terms)) and _is_met(cluster, terms, number):
            found[pod] = workload
    return found


def separations(
    scheduler: Scheduler, owners: Owners, before: Mapping[Pod, WorkloadKey]
) -> Iterator[tuple[WorkloadKey, Separation]]:
    """Yield the `dependents` whose partners now run elsewhere, each with the workload of these. A Job ends anyway."""
    cluster = scheduler.cluster
    for pod, partner in before.items():
        number, terms = cluster.pods.node_of(pod), pod.pod_info.affinity
        if number is None or _is_met(cluster, terms, number) or owners.workload(pod)[0] == "Job":
            continue
        if cluster.affinity_counts(terms, terms[0].topology_key).occupied:
            with cluster.dry_run():
                cluster.discard(pod)
                fit = find_feasible_nodes(scheduler.new_cycle(pod.pod_info))
            yield partner, Separation(owners.workload(pod), pod.name, cluster.names[number], bool(fit.feasible))


def _is_met(cluster: Cluster, terms: Sequence[PodTerm], number: int) -> bool:
    return all(cluster.affinity_counts(terms, term.topology_key).occupied >> number & 1 for term in terms)
