# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nothing that a tenant writes controls the terminal or a CI server, stops a forced run, or harms another tenant."""

from __future__ import annotations

import json
import re
import time
from contextlib import closing, contextmanager
from functools import partial

import pytest
from ansible.utils.display import Display
from ansible_collections.quorum.kube.plugins.module_utils._backup.host import restore_steps
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._drain.host import admission
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.access import ClusterAccess
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.kube_api import connect, list_objects
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.allocatable import reservation_problems
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.kubectl import kubectl, try_kubectl
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import ADMIN_CONF
from ansible_collections.quorum.kube.plugins.module_utils._nodes.host.membership import read_nodes
from ansible_collections.quorum.kube.plugins.module_utils._security.host.security import rewrite_secrets
from ansible_collections.quorum.kube.plugins.module_utils._status.host import health
from ansible_collections.quorum.kube.plugins.module_utils._upgrade.host.info import read_objects
from ansible_collections.quorum.kube.plugins.modules import node_labels
from ansible_collections.quorum.kube.plugins.modules.internal import node_drain, pod_security_info, rebalance
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.health import read_health
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.table import table
from ansible_collections.quorum.kube.plugins.plugin_utils._run.output import show
from ansible_collections.quorum.kube.tests.kubernetes import test_addons as addons
from ansible_collections.quorum.kube.tests.kubernetes.client import Client, object_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import HOST, ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.hostile_tenant import (
    DIGITS,
    MERGE,
    NAMESPACE,
    POD,
    TEXT,
    Tenant,
    managed_fields,
    raw_json,
)
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.nodes import test_node_plans as plans
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.upgrade import (
    test_upgrade_plan as upgrades,
)

RBAC = "rbac.authorization.k8s.io/v1"
MAX_LINE_LENGTH = 5000
ETCD_LIMIT = 1536 * 1024
STRATEGIC = "application/strategic-merge-patch+json"
UNMODELED = "cannot be modeled"


@pytest.fixture(scope="module")
def plane(binaries):
    with ControlPlane(binaries, scheduler=False) as running:
        running.start_controllers("clusterrole-aggregation")
        room = {"cpu": "64", "memory": "64Gi", "pods": "2000"}
        status = {"allocatable": room, "capacity": room, "conditions": [{"type": "Ready", "status": "True"}]}
        for name in ("n1", "n2", "n3"):
            must(running.client.create(addons.manifest("Node", name, status=status)))
        proxy = {"metadata": {"name": "kube-proxy"}}
        must(running.client.request("POST", "/api/v1/namespaces/kube-system/configmaps", proxy))
        yield running


@pytest.fixture(scope="module")
def user(plane):
    client, namespace = plane.client, f"/namespaces/{NAMESPACE}"
    must(client.create(addons.manifest("Namespace", NAMESPACE)))
    must(client.request("POST", f"/api/v1{namespace}/serviceaccounts", {"metadata": {"name": "user"}}))
    subjects = [{"kind": "ServiceAccount", "name": "user", "namespace": NAMESPACE}]
    binding = {"metadata": {"name": "user"}, "subjects": subjects, "roleRef": {"kind": "ClusterRole", "name": "edit"}}
    must(client.request("POST", f"/apis/{RBAC}{namespace}/rolebindings", binding))
    token = must(client.request("POST", f"/api/v1{namespace}/serviceaccounts/user/token", {"spec": {}}))
    with closing(Client(HOST, int(client.address.rpartition(":")[2]), token["status"]["token"])) as own:
        user = Tenant(own, client)
        addons.eventually(lambda: user.create("apps/v1", "Deployment", {}, dryRun="All").accepted)
        yield user


@pytest.fixture(scope="module")
def tenant(user):
    user.write_everything()
    return user


def new_host(plane, root):
    host, kubectl = FakeHost(root), plane.binaries.kube_apiserver.with_name("kubectl")
    host.add_script("kubectl", f'exec {kubectl} "$@" --kubeconfig={plane.kubeconfig} --cache-dir=cache')
    return host


@pytest.fixture
def host(plane, tenant, tmp_path):
    return new_host(plane, tmp_path)


@pytest.fixture(scope="module")
def probes(plane, tenant, tmp_path_factory):
    """The results of membership_info. Each dry run starts a kubectl, so only some are sent."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(admission, "MAX_DRY_RUNS", 10)
        _nodes, snapshot, dry_runs = read_nodes(new_host(plane, tmp_path_factory.mktemp("host")), ["n1"])
    results = plans.probes()
    for result in (result for result in results if "cluster" in result):
        result["snapshot"], result["cluster"]["dry_runs"] = json.dumps(snapshot), dry_runs.to_json()
    return results


@contextmanager
def terminal():
    """Yield the lines that `show` prints, and check them."""
    lines = []
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Display, "display", lambda _self, text, **_options: lines.extend(text.split("\n")))
        yield lines
    assert_harmless(lines)


def assert_harmless(lines):
    harmful = re.compile(rf"^\s*(FORGED|::error)|##vso\[|^.{{{MAX_LINE_LENGTH}}}")
    assert [] == [line[:200] for line in lines if not line.isprintable() or harmful.search(line)]


def test_a_drain_that_is_forced_for_the_tenant_ends_and_spares_the_others(plane, user, tmp_path):
    """It comes first, because each list of the full namespace takes long."""
    host = new_host(plane, tmp_path)

    def owned(kind, **fields):
        return {
            "ownerReferences": [
                {"apiVersion": "apps/v1", "kind": kind, "name": "a", "uid": "a", "controller": True, **fields}
            ]
        }

    for metadata in (
        {"finalizers": ["example.com/never"]},
        owned("DaemonSet", name="a/b"),
        owned("ReplicaSet", uid="x" * 140_000),  # too long for an argument
        owned(TEXT, name=TEXT),
    ):
        user.start(must(user.create("v1", "Pod", {"metadata": metadata, "spec": {"nodeName": "n3"}})))
    user.start(must(user.create("v1", "Pod", {"spec": {"nodeName": "n3", "terminationGracePeriodSeconds": 10**9}})))
    other = addons.manifest("Pod", "other", spec={**POD, "nodeName": "n3"})
    must(plane.client.create(other))

    def drain():
        return host.run_module(node_drain, name="n3", timeout_seconds=5, force=NAMESPACE)

    assert ["pod default/other on n3"] == [problem["place"] for problem in drain()["problems"]]
    must(plane.client.request("PATCH", object_path(other), {"metadata": owned("Database")}, MERGE))
    assert drain().get("msg") is None
    assert (False, []) == (
        plane.client.get(other).accepted,
        [call for call in host.calls if "delete pod other" in call],
    )
    assert any("its finalizers keep it" in warning for warning in host.warnings)
    assert_harmless([*host.warnings, *host.calls])


def test_json_that_python_or_kubectl_cannot_decode_stops_no_reader(plane, user, tmp_path, request):
    host, deepest = new_host(plane, tmp_path), managed_fields(9995)
    host.write(ADMIN_CONF, "")
    template = {"metadata": {"labels": {"a": "b"}, **managed_fields(900)}, "spec": POD}

    for number, (path, fields) in enumerate(
        [
            ("/api/v1/{}/pods", {"metadata": deepest, "spec": {**POD, "nodeName": "n2"}}),
            (
                "/apis/networking.k8s.io/v1/{}/networkpolicies",
                {"metadata": managed_fields(9995, "networking.k8s.io/v1")},
            ),
            ("/apis/policy/v1/{}/poddisruptionbudgets", {"metadata": managed_fields(9995, "policy/v1")}),
            ("/api/v1/{}/replicationcontrollers", {"spec": {"template": template}}),
            ("/api/v1/{}/secrets", {"metadata": deepest}),
        ]
    ):
        name, collection = f"deep-{number}", path.format(f"namespaces/{NAMESPACE}")
        body = raw_json({**fields, "metadata": {**fields.get("metadata", {}), "name": name}})
        flags = (f"--raw={collection}", "--filename=-", f"--as=system:serviceaccount:{NAMESPACE}:user")
        kubectl(host, "create", *flags, stdin=body)
        request.addfinalizer(partial(try_kubectl, host, ADMIN_CONF, "delete", f"--raw={collection}/{name}"))

    _nodes, snapshot, _dry_runs = read_nodes(host, ["n2"])
    with connect(ClusterAccess.from_params({"kubeconfig": str(plane.kubeconfig)})) as client:
        listed = list_objects(client, "v1", "Pod", NAMESPACE)
    results = [
        host.run_module(pod_security_info, force=True, current="privileged", level="baseline", version=plane.version),
        host.run_module(rebalance, workloads=[NAMESPACE], check_mode=True),
        host.run_module(node_drain, name="n2", timeout_seconds=5, force=NAMESPACE, check_mode=True),
    ]

    assert all('"deep-0"' in json.dumps(items) for items in (snapshot, listed))
    assert (f"{NAMESPACE}/deep-1",) == health.cluster(host).network_policies
    assert ([None] * 3, [f"{NAMESPACE}/deep-0"]) == ([result.get("msg") for result in results], results[2]["pods"])
    assert '{"f:a": ' * 200 not in json.dumps(read_objects(host))

    assert 1 == rewrite_secrets(host)
    restore_steps.wait(host, {"timeout": 0, "lost_claims": []})
    assert f"{NAMESPACE}/deep-0" in host.warnings[-1]
    assert host.run_module(node_drain, name="n2", state="out_of_service").get("msg") is None
    kubectl(host, "taint", "node", "n2", "node.kubernetes.io/out-of-service-")
    assert 404 == plane.client.request("GET", f"/api/v1/namespaces/{NAMESPACE}/pods/deep-0").status


def test_a_pod_that_is_too_large_to_delete_stops_no_forced_drain_and_no_removal(plane, user, tmp_path):
    host = new_host(plane, tmp_path)
    must(plane.client.create(addons.manifest("Node", "full")))
    for size in range(ETCD_LIMIT - 400, ETCD_LIMIT - 2000, -16):
        spec = {"nodeName": "full", "containers": [{"image": "x" * size}], "terminationGracePeriodSeconds": 30}
        if (response := user.create("v1", "Pod", {"spec": spec})).accepted:
            break
    path = object_path(must(response))

    for state in ("drained", "absent"):
        host.warnings.clear()
        assert host.run_module(node_drain, name="full", state=state, timeout_seconds=0, force=True).get("msg") is None
        assert {True} == {"too large for etcd" in warning for warning in host.warnings}

    must(plane.client.request("PATCH", path, {"spec": {"containers": POD["containers"]}}, STRATEGIC))
    addons.eventually(lambda: plane.client.request("DELETE", path, gracePeriodSeconds="0").accepted)


def test_the_tenant_reaches_the_free_fields(tenant):
    expected = {
        "Event.message",
        "PersistentVolumeClaim.spec.volumeName",
        "Pod.metadata.ownerReferences.name",
        "Pod.metadata.ownerReferences.uid",
        "Pod.spec.containers.resources.requests",
        "Pod.spec.schedulerName",
        "PodDisruptionBudget.spec.minAvailable",
    }

    print(f"{len(tenant.written)} fields")
    assert set() == expected - tenant.written


@pytest.mark.parametrize("force", [False, NAMESPACE])
@pytest.mark.parametrize("playbook", ["maintenance", "remove_node"])
def test_a_plan_names_the_tenant_safely_and_passes_if_its_namespace_is_forced(probes, playbook, force):
    with terminal() as lines:
        try:
            if playbook == "maintenance":
                plan = plans.plan_maintenance(
                    plans.parsed({}, {"kube_drain_force": force}), probes, {"n1": plans.REBOOT}
                )
            else:
                plan = plans.removal("n1", probes, kube_drain_force=force)
            show("\n".join(plan.lines))
        except InputError as error:
            show(str(error))
            plan = None

    assert bool(force) == bool(plan)
    # A namespace that is left out as a whole would hide its other objects from this test.
    assert {"Pod"} == {line.split()[1] for line in lines if UNMODELED in line} or not force


def test_a_forced_upgrade_has_no_errors(host):
    context = upgrades.cluster(kube_drain_force=NAMESPACE)
    objects = [item for item in read_objects(host) if item["kind"] != "Node"]

    hops, findings, _notes = upgrades.check_upgrade(context._replace(objects=[*context.objects, *objects]))
    with terminal():
        show(table(findings))

    assert (1, []) == (len(hops), [finding for finding in findings if finding.severity == "error"])
    assert [] == [finding for finding in findings if finding.variable == f"Namespace {NAMESPACE}"]


def test_rebalance_plans_and_warns(host):
    result = host.run_module(rebalance, workloads=[NAMESPACE], check_mode=True)

    assert (None, True) == (result.get("msg"), any(UNMODELED in warning for warning in host.warnings))
    assert_harmless([*result["steps"], *result["unsolved"], *host.warnings])


def test_forced_changes_of_settings_only_warn(plane, host):
    levels = {"current": "privileged", "level": "restricted", "version": plane.version}
    taint = {"taints": [{"key": "a", "effect": "NoExecute"}], "kubeconfig": str(plane.kubeconfig)}
    node, pods = addons.get(plane, "/api/v1/nodes/n1"), plane.client.list("Pod")

    results = [
        host.run_module(pod_security_info, force=True, **levels),
        host.run_module(node_labels, name="n1", owner="test", disruptions="warn", check_mode=True, **taint),
    ]

    assert [None, None] == [result.get("msg") for result in results]
    assert list(reservation_problems(node, pods, {"kubeReserved": {"memory": "1Gi"}}, 2**36))


def test_status_attributes_an_event_to_the_pod_of_its_author(plane, tenant, host):
    pod = must(tenant.create("v1", "Pod", {"spec": {"nodeName": "n2"}}))
    status = {"conditions": [{"type": "PodReadyToStartContainers", "status": "False"}]}
    must(plane.client.request("PATCH", f"{object_path(pod)}/status", {"status": status}, MERGE))
    event = {"reason": "FailedCreatePodSandBox", "message": TEXT + DIGITS, "source": {"host": "master-1"}}
    must(tenant.create("v1", "Event", {**event, "involvedObject": {"uid": pod["metadata"]["uid"]}}))
    host.write(ADMIN_CONF, "")
    host.clock.elapsed = time.time() + 60 - host.clock.time()

    ((node, message),) = health.cluster(host, is_managed=True).sandbox_errors

    assert ("n2", True) == (node, message.startswith(f"an Event of the pod {NAMESPACE}/{pod['metadata']['name']} "))
    assert_harmless([message])


def test_an_addon_in_its_namespace_is_installed_repaired_and_removed_without_its_objects(plane, tenant):
    addon = {"name": "app", "namespace": NAMESPACE, "definition": [addons.config("app")]}
    config_map = f"/api/v1/namespaces/{NAMESPACE}/configmaps/app"
    endpoint = HOST, int(plane.client.address.rpartition(":")[2])
    before = addons.names(plane, NAMESPACE, "configmaps")

    assert "installed" == addons.run(plane, addon)[0][0]
    must(tenant.client.request("PATCH", config_map, {"data": {"a": TEXT}}, MERGE))
    assert [("updated", [f"ConfigMap {NAMESPACE}/app"])] == addons.run(plane, addon)
    assert ["app"] == read_health([{**addon, "state": "present"}], str(plane.kubeconfig), endpoint).ready
    assert [("removed", [f"ConfigMap {NAMESPACE}/app"])] == addons.run(plane, {"name": "app", "state": "absent"})
    assert before == addons.names(plane, NAMESPACE, "configmaps")
