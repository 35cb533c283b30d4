# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module of the playbook rebalance, with the real kubectl, API server, scheduler and controllers."""

from __future__ import annotations

import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._rebalance.host import run
from ansible_collections.quorum.kube.plugins.module_utils._rebalance.host.cordons import set_cordons
from ansible_collections.quorum.kube.plugins.module_utils._rebalance.host.moves import carry_out
from ansible_collections.quorum.kube.plugins.modules.internal import rebalance
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli.verbs import run_verb
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import object_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.crowded import (
    HOSTNAME,
    MERGE,
    Cluster,
    app_of,
    is_ready,
    running_plane,
)
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

STRATEGIC = "application/strategic-merge-patch+json"


class Site(Cluster):
    """A cluster whose first pods all run on the node a."""

    def __init__(self, plane: ControlPlane, root: Path) -> None:
        super().__init__(plane)
        self.host, kubectl = FakeHost(root), plane.binaries.kube_apiserver.with_name("kubectl")
        self.host.clock = time
        self.host.add_script("kubectl", f'exec {kubectl} "$@" --kubeconfig={plane.kubeconfig} --cache-dir=cache')

    def crowd(self, replicas: int, others: str, millicores: int = 100, kind: str = "Deployment") -> None:
        self.add_node("a")
        self.add_workload("web", replicas, millicores, kind)
        self.settle()
        for name in others:
            self.add_node(name)

    def change_template(self, **spec: Any) -> None:
        """The running pods of a ReplicaSet do not show such a change."""
        path = f"/apis/apps/v1/namespaces/{self.namespace}/replicasets/web"
        must(self.client.request("PATCH", path, {"spec": {"template": {"spec": spec}}}, MERGE))

    def run(self, **options: Any) -> dict[str, Any]:
        return self.host.run_module(rebalance, **{"workloads": [self.namespace], "timeout_seconds": 60, **options})

    def nodes_of(self, app: str) -> list[str]:
        return sorted(pod["spec"]["nodeName"] for pod in self.pods() if app_of(pod) == app and is_ready(pod))

    def evictions(self) -> int:
        return sum("/eviction" in call for call in self.host.calls)


@pytest.fixture(scope="module")
def plane(binaries: Binaries) -> Iterator[ControlPlane]:
    with running_plane(binaries) as running:
        yield running


@pytest.fixture
def site(plane: ControlPlane, tmp_path: Path) -> Iterator[Site]:
    site = Site(plane, tmp_path)
    with site:
        yield site


@pytest.mark.parametrize("kind", ["Deployment", "StatefulSet"])
def test_replicas_are_spread_within_their_budget_and_a_second_run_does_nothing(site: Site, kind: str) -> None:
    site.crowd(3, "bc", kind=kind)
    site.create("policy/v1", "PodDisruptionBudget", "web", spec={"maxUnavailable": 1, "selector": {}})
    site.settle()

    assert (2, 0) == (len(site.run(check_mode=True)["steps"]), site.evictions())
    assert 2 == len(site.run()["steps"])
    assert (["a", "b", "c"], set()) == (site.nodes_of("web"), site.cordoned())
    assert {"changed": False, "steps": [], "unsolved": [], "finished": True} == site.run()


def test_the_only_replica_makes_room_only_with_consent(site: Site) -> None:
    site.crowd(1, "b", 1000)
    site.add_workload("new", 1, 2000, nodeSelector={HOSTNAME: "a"})
    site.settle()
    workloads = [f"{site.namespace}/deploy/new"]

    assert "add -e kube_rebalance_only_replica=true" in site.run(workloads=workloads)["unsolved"][0]
    assert site.run(workloads=workloads, only_replica=True)["steps"][-1].endswith("has the node a")
    site.settle()
    assert (["b"], ["a"]) == (site.nodes_of("web"), site.nodes_of("new"))


def test_the_plan_is_for_the_pod_that_the_controller_will_create(site: Site) -> None:
    """Only the dry run shows what admission adds: here, the node selector of a RuntimeClass."""
    site.crowd(2, "bc", kind="ReplicaSet")
    site.create("node.k8s.io/v1", "RuntimeClass", "on-c", handler="h", scheduling={"nodeSelector": {HOSTNAME: "c"}})
    site.change_template(runtimeClassName="on-c")

    assert ["to c"] == [step[-4:] for step in site.run(check_mode=True)["steps"]]
    assert (1, ["a", "c"]) == (len(site.run()["steps"]), site.nodes_of("web"))


def test_a_resized_pod_stays_if_its_replacement_fits_nowhere_else(site: Site) -> None:
    site.crowd(2, "", 1000)
    site.add_node("b")
    site.add_workload("db", 1, 1500, nodeSelector={HOSTNAME: "b"})
    for pod in site.settle():
        if app_of(pod) == "web":
            patch = {"spec": {"containers": [{"name": "c", "resources": {"requests": {"cpu": "100m"}}}]}}
            must(site.client.request("PATCH", f"{object_path(pod)}/resize", patch, STRATEGIC))
    flags = [f"--kubeconfig={site.plane.kubeconfig}", f"--namespace={site.namespace}"]

    assert ([], 0) == (site.run()["steps"], site.evictions())
    assert "No other node is certain to take a replica" in run_verb("why", ["deployment/web", *flags]).text


def test_a_replacement_on_another_node_stops_the_run(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    site.crowd(3, "b", kind="ReplicaSet")
    site.add_node("c", spec={"taints": [{"key": "gpu", "effect": "NoSchedule"}]})

    def change_the_template_first(*arguments: Any) -> None:
        site.change_template(nodeSelector={HOSTNAME: "c"}, tolerations=[{"key": "gpu", "operator": "Exists"}])
        carry_out(*arguments)

    monkeypatch.setattr(run, "carry_out", change_the_template_first)

    assert "its replacement has the node c instead of b" in site.run()["msg"]
    assert (1, set()) == (site.evictions(), site.cordoned())


def test_a_replacement_that_does_not_start_stops_the_run(site: Site) -> None:
    site.crowd(3, "bc", kind="ReplicaSet")
    site.change_template(containers=[{"name": "c", "image": "broken"}])

    assert "it was evicted, but not replaced within" in site.run(timeout_seconds=2)["msg"]
    assert (1, set()) == (site.evictions(), site.cordoned())


def test_a_pod_that_could_not_be_created_again_stays(site: Site) -> None:
    site.crowd(2, "b", kind="ReplicaSet")
    site.change_template(priorityClassName="deleted")

    result = site.run()

    assert (False, 0) == (result["changed"], site.evictions())
    assert "could not be created again" in result["unsolved"][0]


def test_it_lifts_only_the_cordons_of_an_interrupted_run(site: Site) -> None:
    site.crowd(1, "bc")
    set_cordons(site.host, (), ["a", "b"])
    site.set_cordon("b", False)  # A person lifts this cordon, which leaves the mark, and later sets another one.
    site.set_cordon("b", True)
    site.set_cordon("c", True)

    assert (True, {"a", "b", "c"}) == (site.run(check_mode=True)["changed"], site.cordoned())
    assert ["uncordon a after an interrupted run", "only unmark b after an interrupted run"] == site.run()["steps"]
    assert ({"b", "c"}, False) == (site.cordoned(), "cordoned-for-move" in str(site.client.list("Node")))


def test_a_long_run_returns_for_the_lock_and_the_next_round_goes_on(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(run, "ROUND_SECONDS", 0)
    site.crowd(3, "bc")

    rounds = [site.run() for _round in range(3)]

    assert [(False, 1), (False, 1), (True, 0)] == [(result["finished"], len(result["steps"])) for result in rounds]
    assert (["a", "b", "c"], 2, set()) == (site.nodes_of("web"), site.evictions(), site.cordoned())


def test_all_unknown_names_are_reported_at_once(site: Site) -> None:
    site.add_node("a")

    lines = site.run(workloads=["shpo", "a/b", f"{site.namespace}/deployment/none"])["msg"].splitlines()

    assert [True] * 3 == [line.startswith("kube_rebalance: ") for line in lines]
    assert "not set" in site.run(workloads=[])["msg"]
