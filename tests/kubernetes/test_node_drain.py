# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`node_drain` with the real kubectl, API server and disruption controller."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._nodes.host.membership import read_nodes
from ansible_collections.quorum.kube.plugins.modules.internal import node_drain
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.nodes.rehearsal import rehearse_removal
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeClock, FakeHost

BUDGETS = "/apis/policy/v1/namespaces/default/poddisruptionbudgets"
PODS = "/api/v1/namespaces/default/pods"
JOBS = "/apis/batch/v1/namespaces/default/jobs"
SETS = "/apis/apps/v1/namespaces/default/replicasets"
MERGE = "application/merge-patch+json"


class Cluster:
    """The node n1. Its pods have no grace period, so they need no kubelet to disappear."""

    def __init__(self, plane: ControlPlane, root: Path) -> None:
        self.request, self.host = plane.client.request, FakeHost(root)
        kubectl = plane.binaries.kube_apiserver.with_name("kubectl")
        self.host.add_script("kubectl", f'exec {kubectl} "$@" --kubeconfig={plane.kubeconfig} --cache-dir=cache')
        status = {"conditions": [{"type": "Ready", "status": "True"}]}
        must(self.request("POST", "/api/v1/nodes", {"metadata": {"name": "n1"}, "status": status}))
        self.uid = "1"

    def add_pod(
        self, name: str, node: str = "n1", *, ready: bool = True, owner: str = "Database", api: str = "v1"
    ) -> None:
        reference = {"apiVersion": api, "kind": owner, "name": "db", "uid": self.uid, "controller": True}
        metadata = {"name": name, "ownerReferences": [reference] if owner else []}
        spec = {"nodeName": node, "terminationGracePeriodSeconds": 0, "containers": [{"name": "c", "image": "i"}]}
        must(self.request("POST", PODS, {"metadata": metadata, "spec": spec}))
        status = {"phase": "Running", "conditions": [{"type": "Ready", "status": str(ready)}]}
        must(self.request("PATCH", f"{PODS}/{name}/status", {"status": status}, MERGE))

    def add_replica_set(self) -> None:
        """Add a workload with a pod on n1 and one on n2. No controller replaces them."""
        labels = {"app": "db"}
        template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "c", "image": "i"}]}}
        spec = {"replicas": 2, "selector": {"matchLabels": labels}, "template": template}
        self.uid = must(self.request("POST", SETS, {"metadata": {"name": "db"}, "spec": spec}))["metadata"]["uid"]
        must(self.request("POST", "/api/v1/nodes", {"metadata": {"name": "n2"}}))
        self.add_pod("a", owner="ReplicaSet")
        self.add_pod("b", "n2", owner="ReplicaSet")

    def add_budget(self, name: str, healthy: int) -> None:
        """Require one of all pods, and wait until the controller has counted them."""
        must(self.request("POST", BUDGETS, {"metadata": {"name": name}, "spec": {"minAvailable": 1, "selector": {}}}))
        expected, deadline = {"currentHealthy": healthy, "expectedPods": len(self.state()[1])}, time.monotonic() + 90
        while not expected.items() <= must(self.request("GET", f"{BUDGETS}/{name}"))["status"].items():
            assert time.monotonic() < deadline
            time.sleep(0.1)

    def run(self, **options: Any) -> dict[str, Any]:
        return self.host.run_module(node_drain, **{"name": "n1", "timeout_seconds": 60, **options})

    def state(self) -> tuple[dict[str, Any] | None, list[str]]:
        """Return the spec of the node and the names of all pods."""
        pods = [pod["metadata"]["name"] for pod in must(self.request("GET", PODS))["items"]]
        return self.request("GET", "/api/v1/nodes/n1").body.get("spec"), pods


@pytest.fixture(scope="module")
def plane(binaries: Binaries) -> Iterator[ControlPlane]:
    with ControlPlane(binaries, scheduler=False) as running:
        running.start_controllers("disruption")
        yield running


@pytest.fixture
def cluster(plane: ControlPlane, tmp_path: Path) -> Cluster:
    for path in (BUDGETS, f"{JOBS}?propagationPolicy=Background", SETS, PODS, "/api/v1/nodes"):
        must(plane.client.request("DELETE", path))
    return Cluster(plane, tmp_path)


@pytest.mark.parametrize("ready", [True, False])
def test_a_drain_within_the_budget_and_back(cluster: Cluster, ready: bool) -> None:
    cluster.add_pod("a", ready=ready)
    cluster.add_pod("b", "n2")
    cluster.add_budget("db", healthy=1 + ready)

    assert {"changed": True, "pods": ["default/a"]} == cluster.run(check_mode=True)
    assert ({}, ["a", "b"]) == cluster.state()
    assert [True, False] == [cluster.run()["changed"], cluster.run()["changed"]]
    assert ({"unschedulable": True}, ["b"]) == cluster.state()
    assert {"changed": True} == cluster.run(state="schedulable")
    assert ({}, ["b"]) == cluster.state()


def test_the_plans_rehearse_on_what_kubectl_lists(cluster: Cluster) -> None:
    cluster.add_replica_set()
    cluster.add_pod("bare", owner="")

    nodes, snapshot, dry_runs = read_nodes(cluster.host, ["n1"])
    rehearsal = rehearse_removal(snapshot, dry_runs, {"version": "1.34.3", "drain_force": False}, ["n1"], ())

    assert [("n1", 2), ("n2", 1)] == [(node.name, node.pod_count) for node in nodes]
    assert [
        ("Pod default/bare", "draining n1 loses bare"),
        ("ReplicaSet default/db", "draining n1 leaves a Pending for good"),
    ] == [(problem.place, problem.found.partition(":")[0]) for problem in rehearsal.problems]


def test_the_cordon_of_an_operator_stays(cluster: Cluster) -> None:
    must(cluster.request("PATCH", "/api/v1/nodes/n1", {"spec": {"unschedulable": True}}, MERGE))

    assert [False, False] == [cluster.run()["changed"], cluster.run(state="schedulable")["changed"]]
    assert ({"unschedulable": True}, []) == cluster.state()


@pytest.mark.parametrize(
    ("owner", "budgets", "found"),
    [
        ("Database", ["db"], "the PodDisruptionBudget db requires 1 of 1 pods, with 1 healthy"),
        ("Database", ["all", "db"], "the PodDisruptionBudgets all, db all select it"),
        ("", [], "no controller would recreate it"),
    ],
)
def test_o8_only_force_starts_an_endless_drain(cluster: Cluster, owner: str, budgets: list[str], found: str) -> None:
    cluster.add_pod("a", owner=owner)
    for name in budgets:
        cluster.add_budget(name, healthy=1)

    assert [found] == [problem["found"] for problem in cluster.run(check_mode=True)["problems"]]
    assert {"changed": True, "pods": ["default/a"]} == cluster.run(force=True)
    assert ({"unschedulable": True}, []) == cluster.state()


def test_a_timeout_names_the_budget_and_lifts_the_cordon(cluster: Cluster) -> None:
    cluster.add_pod("a")
    cluster.add_pod("b", "n2", ready=False)
    cluster.add_budget("db", healthy=1)

    assert (
        "pod default/a on n1: the PodDisruptionBudget db requires 1 of 2 pods, with 1 healthy "
        "(expected one allowed disruption; check that its pods can run on other nodes)"
    ) == cluster.run(timeout_seconds=1)["msg"]
    assert ({}, ["a", "b"]) == cluster.state()
    assert {"changed": True, "pods": ["default/a"]} == cluster.run(timeout_seconds=1, force=True)
    assert ({"unschedulable": True}, ["b"]) == cluster.state()


def run_until_ctrl_c(cluster: Cluster, end_the_wait: Callable[[], object]) -> None:
    """While the module waits on its host, the run ends, the operator uncordons the node, and the obstacle goes."""

    def sleep(_seconds: float) -> None:
        must(cluster.request("PATCH", "/api/v1/nodes/n1", {"spec": {"unschedulable": None}}, MERGE))
        end_the_wait()
        cluster.host.clock, cluster.host.on_return = FakeClock(), interrupt

    def interrupt() -> None:
        cluster.host.on_return = lambda: None
        raise KeyboardInterrupt

    cluster.host.clock.sleep = sleep
    with pytest.raises(KeyboardInterrupt):
        cluster.run()


def test_a_node_stays_as_it_is_if_its_job_ends_after_ctrl_c(cluster: Cluster) -> None:
    template = {"spec": {"restartPolicy": "Never", "containers": [{"name": "c", "image": "i"}]}}
    job = {"metadata": {"name": "db"}, "spec": {"backoffLimit": 0, "template": template}}
    cluster.add_pod("a")
    cluster.uid = must(cluster.request("POST", JOBS, job))["metadata"]["uid"]
    cluster.add_pod("report", owner="Job", api="batch/v1")
    finished = {"status": {"phase": "Succeeded"}}

    run_until_ctrl_c(cluster, lambda: must(cluster.request("PATCH", f"{PODS}/report/status", finished, MERGE)))

    assert cluster.host.shown[0].startswith(
        "waiting up to 60 s for the Jobs on n1 to finish:\n  Job default/db: its pod report still runs on n1"
    )
    assert ({}, ["a", "report"]) == cluster.state()
    assert {"changed": True, "pods": ["default/a", "default/report"]} == cluster.run()
    assert ({"unschedulable": True}, []) == cluster.state()


def test_a_pod_stays_if_its_budget_allows_the_eviction_after_ctrl_c(cluster: Cluster) -> None:
    cluster.add_pod("a")
    cluster.add_pod("b", "n2", ready=False)
    cluster.add_budget("db", healthy=1)

    run_until_ctrl_c(cluster, lambda: must(cluster.request("DELETE", f"{BUDGETS}/db")))

    assert [
        "waiting up to 60 s for the pods to leave n1:",
        "  pod default/a: the PodDisruptionBudget db requires 1 of 2 pods, with 1 healthy",
    ] == cluster.host.shown[0].splitlines()
    assert ({}, ["a", "b"]) == cluster.state()


@pytest.fixture
def operated(cluster: Cluster) -> Cluster:
    """A pod of a custom resource, with a budget that allows no eviction."""
    cluster.add_pod("a", owner="InstanceManager", api="longhorn.io/v1beta2")
    cluster.add_budget("db", healthy=1)
    return cluster


def operate(cluster: Cluster) -> list[str]:
    """Like Longhorn, wait for the cordon, move the data, and delete the budget. Return the pods that ran until then."""
    deadline = time.monotonic() + 60
    while cluster.state()[0] != {"unschedulable": True}:
        assert time.monotonic() < deadline
        time.sleep(0.1)
    time.sleep(3)
    _spec, pods = cluster.state()
    must(cluster.request("DELETE", f"{BUDGETS}/db"))
    return pods


def test_the_rehearsal_only_warns_about_the_budget_of_an_operator(operated: Cluster) -> None:
    _nodes, snapshot, dry_runs = read_nodes(operated.host, ["n1"])

    rehearsal = rehearse_removal(snapshot, dry_runs, {"version": "1.34.3", "drain_force": False}, ["n1"], ())

    assert [] == rehearsal.problems
    assert "draining n1 waits for the operator of a" in rehearsal.lines[0]


@pytest.mark.parametrize("force", [False, True])
def test_a_drain_waits_until_the_operator_lifts_its_budget(operated: Cluster, force: bool) -> None:
    operated.host.clock = time
    with ThreadPoolExecutor() as pool:
        protected_pods = pool.submit(operate, operated)
        result = operated.run(force=force)

    assert {"changed": True, "pods": ["default/a"]} == result
    assert ["a"] == protected_pods.result()
    assert ({"unschedulable": True}, []) == operated.state()


def test_a_budget_that_its_operator_keeps_stops_the_drain_at_the_timeout(operated: Cluster) -> None:
    assert (
        "pod default/a on n1: the PodDisruptionBudget db requires 1 of 1 pods, with 1 healthy "
        "(expected its operator to allow the eviction before the drain times out; read the operator's log)"
    ) == operated.run(timeout_seconds=1)["msg"]
    assert ({}, ["a"]) == operated.state()


def test_force_deletes_the_pod_of_an_operator_at_the_timeout(operated: Cluster) -> None:
    operated.run(timeout_seconds=1, force=True)

    assert ({"unschedulable": True}, []) == operated.state()


def test_o19_a_dead_node_loses_only_its_own_pods(cluster: Cluster) -> None:
    cluster.add_pod("a")
    cluster.add_pod("b", "n2")
    taint = {"key": "node.kubernetes.io/out-of-service", "value": "nodeshutdown", "effect": "NoExecute"}

    assert {"changed": True} == cluster.run(state="out_of_service")
    assert ({"taints": [taint]}, ["b"]) == cluster.state()
    assert [{"changed": True}, {"changed": False}] == [cluster.run(state="absent"), cluster.run(state="absent")]
    assert (None, ["b"]) == cluster.state()


def test_a_finalizer_of_the_node_is_named_and_stays(cluster: Cluster) -> None:
    def set_finalizers(*names: str) -> None:
        must(cluster.request("PATCH", "/api/v1/nodes/n1", {"metadata": {"finalizers": names}}, MERGE))

    set_finalizers("example.com/stay")
    result = cluster.run(state="absent")
    metadata = must(cluster.request("GET", "/api/v1/nodes/n1"))["metadata"]
    set_finalizers()

    assert (
        "n1: the finalizers example.com/stay block its deletion (expected their controllers to remove them; "
        "if there are none, remove them with kubectl edit node n1, and repeat the run)"
    ) == result["msg"]
    assert ["example.com/stay"] == metadata["finalizers"]
    assert (None, []) == cluster.state()


SHORTFALL = (
    "n1: its evicted workloads have not recovered within 1 s (expected a repair before the next drain, or a forced one)"
    "\nReplicaSet default/db: 1 ready: see its events (expected 2, as before)"
)


def test_the_next_drain_waits_for_the_evicted_workloads_also_in_a_repeated_run(cluster: Cluster) -> None:
    cluster.add_replica_set()
    cluster.run()
    cluster.add_pod("c", "n3", ready=False, owner="ReplicaSet")

    assert SHORTFALL == cluster.run(state="recovered", timeout_seconds=1)["msg"]
    assert SHORTFALL == cluster.run(name="n2", timeout_seconds=1)["msg"]
    assert ({}, ["b", "c"]) == cluster.state()
    cluster.add_pod("d", "n3", owner="ReplicaSet")
    assert {"changed": True, "pods": ["default/b"]} == cluster.run(name="n2", timeout_seconds=30)
    assert "annotations" not in must(cluster.request("GET", "/api/v1/nodes/n1"))["metadata"]


def test_a_workload_that_is_scaled_down_has_recovered(cluster: Cluster) -> None:
    cluster.add_replica_set()
    cluster.run()
    must(cluster.request("PATCH", f"{SETS}/db", {"spec": {"replicas": 1}}, MERGE))

    assert {"changed": False} == cluster.run(state="recovered")


def test_force_only_warns_about_a_workload(cluster: Cluster) -> None:
    cluster.add_replica_set()
    cluster.run()

    assert {"changed": False} == cluster.run(state="recovered", timeout_seconds=1, force=True)
    assert SHORTFALL.splitlines()[1:] == cluster.host.warnings
