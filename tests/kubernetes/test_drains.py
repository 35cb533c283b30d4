# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rehearsal of drains, and the same drains with the real eviction API, controllers and kube-scheduler."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._drain.blockers import blockers
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.results.scheduler import Scheduler
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation.drains import (
    AffectedPod,
    Drain,
    rehearse_drains,
)
from ansible_collections.quorum.kube.tests.kubernetes import totals
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.drains import (
    PRIORITIES,
    SCHEDULER_CONFIG,
    Cluster,
    Manifest,
    Observed,
)
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane

PODS_PER_CLUSTER = 50
"""`--pods` divided by this is the number of clusters: 200 in `make fidelity`."""
PAUSES = (0.02, 0.5)
"""The scheduler's caches follow late, so a cluster that differs is built again with longer pauses."""


@pytest.fixture(scope="module")
def plane(binaries: Binaries) -> Iterator[ControlPlane]:
    with blank_plane(binaries, scheduler_config=SCHEDULER_CONFIG) as running:
        running.start_controllers("deployment", "disruption", "replicaset", "statefulset")
        for name, value in PRIORITIES.items():
            kind = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass"}
            must(running.client.create({**kind, "metadata": {"name": name}, "value": value}))
        yield running


def outcome_of(pod: AffectedPod) -> str:
    """The real drain watches single pods. One that has swapped places with a Pending replica is stuck, too."""
    return "stuck" if pod.outcome.value == "swapped" else pod.outcome.value


def details(pod: AffectedPod) -> Any:
    """Return what the real drain can show: the preemptor, the budgets, or the scheduler's message."""
    if outcome_of(pod) in ("lost", "preempted"):
        return pod.preemptor
    budgets = tuple((budget.name, budget.desired) for budget, _healthy in pod.budgets)
    return budgets or ("" if "OrderedReady" in pod.message else pod.message)


def rehearsed(objects: list[Manifest], cluster: Cluster, version: str) -> list[Observed]:
    """Rehearse on what a snapshot keeps, with the default profile."""
    scheduler = Scheduler(Snapshot(map(prune_object, objects), complete=True), (), parse_feature_gates(version, None))
    results = []

    def record(drain: Drain) -> bool:
        placement = {pod.name: scheduler.cluster.names[number] for pod, number in scheduler.cluster.pods}
        affected = {(outcome_of(pod), pod.name, details(pod)) for pod in drain.affected}
        results.append(Observed(affected, drain.evicted, placement))
        return False

    rehearse_drains(scheduler, cluster.batches, returns=cluster.returns, until=record)
    return results


def compare(plane: ControlPlane, seed: int, pause: float) -> tuple[list[Observed], list[Observed]]:
    """Return the real and the rehearsed drains of a random cluster."""
    cluster = Cluster(plane, seed, pause)
    try:
        cluster.create()
        objects = cluster.snapshot()
        real, predicted = list(map(cluster.drain, cluster.batches)), rehearsed(objects, cluster, plane.version)
    finally:
        cluster.delete()
    # The playbooks do not even start a drain with a permanent blocker.
    pods = [each for each in objects if each["kind"] == "Pod" and each["spec"].get("nodeName") in cluster.batches[0]]
    budgets = [each for each in objects if each["kind"] == "PodDisruptionBudget"]
    permanent = {each.name for each in blockers(pods, budgets) if each.permanent}
    assert set() == permanent - {name for _outcome, name, _details in predicted[0].affected}, f"seed {seed}"
    return real, predicted


def test_drains_of_generated_clusters(plane: ControlPlane, seed: int, count: int) -> None:
    seeds = range(seed, seed + max(1, count // PODS_PER_CLUSTER))
    seen: Counter[str] = Counter()
    differences = {}
    for own_seed in seeds:
        for pause in PAUSES:
            real, predicted = compare(plane, own_seed, pause)
            if real == predicted:
                break
            seen["retried"] += 1
        else:
            differences[own_seed] = next(pair for pair in zip(real, predicted, strict=True) if pair[0] != pair[1])
        seen.update(outcome for drain in real for outcome, _name, _details in drain.affected)
        seen.update(drains=len(real), evictions=sum(drain.evicted for drain in real))
    print(f"\nseeds {seeds[0]} to {seeds[-1]}: {dict(sorted(seen.items()))}")
    totals.count(totals.DRAINS, len(seeds), len(differences))

    assert {} == differences
