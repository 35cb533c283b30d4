# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A removed line starts a rollout, and the gate predicts what the real controllers and scheduler do with it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.apply.rollout_status import rollout_status
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.kubernetes.tasks import Tasks
from ansible_collections.quorum.kube.tests.kubernetes.test_applying import workload
from ansible_collections.quorum.kube.tests.kubernetes.test_controllers import settle
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest import ALL_APPLIED, condition_of, rules_of
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest_edits import (
    HOSTNAME,
    REQUIRED,
    Deployer,
    Manifest,
    node,
)

THREE = {"replicas": 3}


@pytest.fixture(scope="module")
def cluster(binaries: Binaries, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Deployer]:
    with blank_plane(binaries) as plane, Tasks() as tasks:
        plane.start_controllers("deployment", "replicaset", "statefulset")
        for name in ("n1", "n2", "n3"):
            must(plane.client.create(node(name)))
        yield Deployer(plane, tmp_path_factory.mktemp("kubectl"), tasks)


def pods(cluster: Deployer, manifest: Manifest) -> list[Manifest]:
    return cluster.client.list("Pod", labelSelector=f"app={manifest['metadata']['name']}")


def finishes(cluster: Deployer, manifest: Manifest) -> bool:
    return rollout_status(cluster.stored(manifest)).done


def hangs(cluster: Deployer, manifest: Manifest) -> bool:
    return any(map(condition_of, pods(cluster, manifest)))


def deploy(
    cluster: Deployer, manifest: Manifest, until: Callable[[Deployer, Manifest], bool] = finishes, **options: Any
) -> dict[str, Any]:
    result = cluster.deploy(manifest, **options)
    assert [] == rules_of(result), result["findings"]
    settle(cluster.client, lambda: until(cluster, manifest), 1)
    return result


def one_per_node(name: str) -> Manifest:
    term = {"topologyKey": HOSTNAME, "labelSelector": {"matchLabels": {"app": name}}}
    return {"affinity": {"podAntiAffinity": {REQUIRED: [term]}}}


def test_pods_leave_the_node_of_a_removed_selector(cluster: Deployer, tmp_path: Any) -> None:
    deploy(cluster, workload("Deployment", "moved", THREE, {"nodeSelector": {HOSTNAME: "n1"}}))
    manifest = workload("Deployment", "moved", THREE)

    deploy(cluster, manifest, report=[str(tmp_path / "gate.txt")])

    assert 1 < len(Counter(pod["spec"]["nodeName"] for pod in pods(cluster, manifest)))
    assert "n1 (3 pods)" not in (tmp_path / "gate.txt").read_text()


def test_a_removed_anti_affinity_that_makes_the_rollout_hang_is_an_error(cluster: Deployer) -> None:
    deploy(cluster, workload("Deployment", "apart", THREE, one_per_node("apart")))
    manifest = workload("Deployment", "apart", THREE)

    assert ["rollout-stuck"] == rules_of(cluster.deploy(manifest))
    deploy(cluster, manifest, hangs, policy=ALL_APPLIED)


def test_a_stateful_set_still_hangs_without_the_selector_on_which_it_hangs(cluster: Deployer) -> None:
    stuck = workload("StatefulSet", "db", {}, {"nodeSelector": {HOSTNAME: "gone"}})
    deploy(cluster, stuck, hangs, policy=ALL_APPLIED)

    result = deploy(cluster, workload("StatefulSet", "db", {}), hangs)

    fixes = [finding["fix"] for finding in result["findings"] if finding["rule"] == "rollout-stuck"]
    assert ["kubectl delete pod -n default db-0"] == [fix.partition("run: ")[2] for fix in fixes]


def test_removed_replicas_are_an_error_and_leave_one_pod(cluster: Deployer) -> None:
    deploy(cluster, workload("Deployment", "reset", THREE))
    manifest = workload("Deployment", "reset", {})

    assert ["replicas-reset"] == rules_of(cluster.deploy(manifest))
    result = deploy(cluster, manifest, policy=ALL_APPLIED)
    assert 1 == len(result["placements"]) == len(pods(cluster, manifest))


def test_the_replicas_stay_after_the_hand_over(cluster: Deployer) -> None:
    deploy(cluster, workload("Deployment", "handover", THREE))
    manifest = workload("Deployment", "handover", {})
    assert "kubectl apply --server-side --field-manager=handover" in cluster.deploy(manifest)["findings"][0]["fix"]

    cluster.apply({**manifest, "spec": THREE}, "--server-side", "--field-manager=handover")

    result = deploy(cluster, manifest)
    assert 3 == len(result["placements"]) == len(pods(cluster, manifest))


@pytest.mark.parametrize(
    ("name", "pod", "container"),
    [
        ("back-image", {}, {"image": "web:2"}),
        ("back-variable", {}, {"env": [{"name": "A", "value": "2"}]}),
        ("back-selector", {"nodeSelector": {"os": "a"}}, {}),
    ],
)
def test_the_way_back_from_a_hanging_rollout_is_no_error(
    cluster: Deployer, name: str, pod: Manifest, container: Manifest
) -> None:
    previous = workload("Deployment", name, THREE, one_per_node(name), env=[{"name": "A", "value": "1"}])
    hanging = workload("Deployment", name, THREE, {**one_per_node(name), **pod}, **container)
    deploy(cluster, previous)
    assert ["rollout-stuck"] == rules_of(cluster.deploy(hanging))
    deploy(cluster, hanging, hangs, policy=ALL_APPLIED)

    assert ["rollout-stuck"] == rules_of(cluster.deploy(workload("Deployment", name, THREE)))
    deploy(cluster, previous)
