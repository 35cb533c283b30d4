# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After an edit, the API server stores what `manifest` has checked, or the gate refuses with a patch that works."""

from __future__ import annotations

import base64
import copy
import json
import shlex
from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.kubernetes.tasks import Tasks
from ansible_collections.quorum.kube.tests.kubernetes.test_applying import Cluster, service, workload
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest import condition_of, pod_of, rules_of

Manifest = dict[str, Any]
HOSTNAME, REQUIRED = "kubernetes.io/hostname", "requiredDuringSchedulingIgnoredDuringExecution"
NODES = ("n1", "n2", "tainted")
SMALL = {"cpu": "10m", "memory": "16Mi"}
ON_N1 = {"nodeSelectorTerms": [{"matchExpressions": [{"key": HOSTNAME, "operator": "In", "values": ["n1"]}]}]}
PREFERRED = {
    "preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "preference": ON_N1["nodeSelectorTerms"][0]}]
}
SPREAD = {"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": {"matchLabels": {"app": "none"}}}
HOST, URL = {"name": "HOST", "value": "db"}, {"name": "URL", "value": "http://db"}


def container(name: str = "web", **fields: Any) -> Manifest:
    return {"name": name, "image": name, **fields}


def web(**fields: Any) -> Manifest:
    return {"containers": [container(**fields)]}


# The first pod spec, the second one, and the field that another manager of the first one keeps.
EDITS: dict[str, tuple[Manifest, Manifest, str]] = {
    "a removed affinity and limits": (
        {"affinity": {"nodeAffinity": {REQUIRED: ON_N1}}, **web(resources={"requests": SMALL, "limits": SMALL})},
        web(resources={"requests": SMALL}),
        "containers[web].resources.limits.cpu",
    ),
    "a removed part of the affinity": (
        {"affinity": {"nodeAffinity": {REQUIRED: ON_N1, **PREFERRED}}},
        {"affinity": {"nodeAffinity": PREFERRED}},
        f"affinity.nodeAffinity.{REQUIRED}",
    ),
    "an affinity that becomes null": (
        {"affinity": {"nodeAffinity": {REQUIRED: ON_N1}}},
        {"affinity": None},
        "affinity.",
    ),
    "a removed nodeSelector": ({"nodeSelector": {HOSTNAME: "n1"}}, {}, "nodeSelector"),
    "an emptied nodeSelector": ({"nodeSelector": {HOSTNAME: "n1"}}, {"nodeSelector": {}}, ""),
    "a nodeSelector that becomes null": ({"nodeSelector": {HOSTNAME: "n1"}}, {"nodeSelector": None}, ""),
    "a removed key of a nodeSelector": (
        {"nodeSelector": {HOSTNAME: "n1", "os": "a"}},
        {"nodeSelector": {"os": "a"}},
        "",
    ),
    "a removed nodeName": ({"nodeName": "n1"}, {}, "nodeName"),
    "removed tolerations": ({"tolerations": [{"key": "special", "operator": "Exists"}]}, {}, "tolerations"),
    "a removed spread constraint": (
        {"topologySpreadConstraints": [{**SPREAD, "topologyKey": key} for key in (HOSTNAME, "rack")]},
        {"topologySpreadConstraints": [{**SPREAD, "topologyKey": HOSTNAME}]},
        "topologySpreadConstraints[rack]",
    ),
    "removed classes": (
        {"priorityClassName": "high", "runtimeClassName": "vm"},
        {},
        "priorityClassName, runtimeClassName",
    ),
    "a removed container": (
        {"containers": [container(), container("proxy", resources={"limits": SMALL})]},
        {},
        "containers[proxy]",
    ),
    "a removed init container": ({"initContainers": [container("init")]}, {}, "initContainers[init]"),
    "a renamed container": (web(), {"containers": [container("app")]}, "containers[web]"),
    "removed empty values": ({"affinity": {"nodeAffinity": {}}, "nodeSelector": {}, **web(resources={})}, {}, ""),
    "a changed nodeSelector": ({"nodeSelector": {HOSTNAME: "n1"}}, {"nodeSelector": {HOSTNAME: "n2"}}, ""),
    "a changed request": (
        web(resources={"requests": SMALL, "limits": SMALL}),
        web(resources={"requests": {**SMALL, "cpu": "5m"}, "limits": SMALL}),
        "",
    ),
    "reordered variables": (web(env=[URL, HOST]), web(env=[HOST, URL]), ""),
    "reordered init containers": (
        {"initContainers": [container("a"), container("b")]},
        {"initContainers": [container("b"), container("a")]},
        "",
    ),
}
MANAGERS = {"manifest": "", "kubectl apply": "kubectl-client-side-apply", "a patch": "kubectl-patch"}


def node(name: str, cpu: str = "4") -> Manifest:
    labels = {HOSTNAME: name, "os": "a", **({"rack": "1"} if name == "n1" else {})}
    taints = [{"key": "special", "effect": "NoSchedule"}] if name == "tainted" else []
    amounts = {"cpu": cpu, "memory": "8Gi", "pods": "110"}
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": labels},
        "spec": {"taints": taints},
        "status": {"allocatable": amounts, "capacity": amounts},
    }


class Deployer(Cluster):
    """A control plane with its kubectl, and the action `manifest`."""

    def __init__(self, plane: ControlPlane, directory: Any, tasks: Tasks) -> None:
        super().__init__(plane, directory)
        self._tasks = tasks

    def deploy(self, definition: Any, check: bool = False, **options: Any) -> dict[str, Any]:
        defaults = {"kubeconfig": str(self.kubeconfig), "state": "present", "wait": False}
        return self._tasks.run("quorum.kube.manifest", {"definition": definition, **defaults, **options}, check=check)

    def stored(self, manifest: Manifest) -> Manifest:
        return must(self.client.get(manifest))

    def run_fix(self, result: dict[str, Any]) -> None:
        (fix,) = (finding["fix"] for finding in result["findings"] if finding["rule"] == "apply-keeps-field")
        self.run(shlex.split(fix.partition("first run: ")[2]))


@pytest.fixture(scope="module")
def cluster(binaries: Binaries, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Deployer]:
    with blank_plane(binaries) as plane, Tasks() as tasks:
        high = {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": "high"}, "value": 1}
        vm = {"apiVersion": "node.k8s.io/v1", "kind": "RuntimeClass", "metadata": {"name": "vm"}, "handler": "vm"}
        for value in (*map(node, NODES), high, vm):
            must(plane.client.create(value))
        yield Deployer(plane, tmp_path_factory.mktemp("kubectl"), tasks)


def class_and_nodes(cluster: Deployer, name: str, spec: Manifest) -> tuple[str, list[str]]:
    """Offer the real scheduler a pod for each node. The API server sets their class."""
    pods = []
    for target in NODES:
        pinned = copy.deepcopy(spec)
        required = pinned.setdefault("affinity", {}).setdefault("nodeAffinity", {}).setdefault(REQUIRED, {})
        for term in required.setdefault("nodeSelectorTerms", [{}]):
            term["matchFields"] = [{"key": "metadata.name", "operator": "In", "values": [target]}]
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": f"{name}-{target}"}, "spec": pinned}
        pods.append(must(cluster.client.create(pod)))
    pods = [
        pod_of(cluster.client, pod, lambda now: "nodeName" in now["spec"] or bool(condition_of(now))) for pod in pods
    ]
    for pod in pods:
        cluster.client.delete(pod)
    return pods[0]["status"]["qosClass"], sorted({pod["spec"]["nodeName"] for pod in pods if "nodeName" in pod["spec"]})


def without_empty(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: field for name, child in value.items() if (field := without_empty(child))}
    return list(map(without_empty, value)) if isinstance(value, list) else value


@pytest.mark.parametrize("origin", MANAGERS)
@pytest.mark.parametrize("edit", EDITS)
def test_the_stored_template_is_the_one_that_was_checked(cluster: Deployer, edit: str, origin: str) -> None:
    name = f"e{list(EDITS).index(edit)}-{list(MANAGERS).index(origin)}"
    before, after, kept = EDITS[edit]
    first, second = workload("Deployment", name, {}, before), workload("Deployment", name, {}, after)
    wanted = must(cluster.client.create(second, dry_run=True))["spec"]["template"]
    if origin == "kubectl apply":
        cluster.apply(first)
    elif origin == "manifest":
        assert cluster.deploy(first)["passed"]
    else:
        assert cluster.deploy(workload("Deployment", name, {}, {"containers": [container("old")]}))["passed"]
        cluster.run(["kubectl", "patch", "deployment", name, "--type=merge", f"--patch={json.dumps(first)}"])

    result = cluster.deploy(second)

    if kept and MANAGERS[origin]:
        assert (["apply-keeps-field"], None) == (rules_of(result), result["applied"])
        assert kept in result["findings"][0]["message"]
        assert f'which "{MANAGERS[origin]}" has set' in result["findings"][0]["message"]
        cluster.run_fix(result)
        result = cluster.deploy(second)
    elif "empty values" not in edit:
        assert result["changed"], result["findings"]
    assert [] == rules_of(result), result["findings"]
    template = cluster.stored(second)["spec"]["template"]
    assert without_empty(wanted) == without_empty(template)
    predicted = result["pods"][0]["qos_class"], result["placements"][0]["feasible"]
    assert class_and_nodes(cluster, name, template["spec"]) == predicted
    assert not cluster.deploy(second)["changed"]
    cluster.client.delete(second)


def test_a_container_goes_although_its_image_was_set_by_hand(cluster: Deployer) -> None:
    cluster.deploy(workload("Deployment", "image", {}, {"containers": [container(), container("proxy")]}))
    cluster.run(["kubectl", "set", "image", "deployment/image", "proxy=other", "web=other"])
    manifest = workload("Deployment", "image", {})

    assert [] == rules_of(cluster.deploy(manifest))
    assert ["web"] == [each["image"] for each in cluster.stored(manifest)["spec"]["template"]["spec"]["containers"]]


@pytest.mark.parametrize("kind", ["CronJob", "Job"])
def test_the_fix_works_for_jobs(cluster: Deployer, kind: str) -> None:
    def job(**fields: Any) -> Manifest:
        spec = {"template": {"spec": {"restartPolicy": "Never", **web(), **fields}}}
        spec = {"schedule": "0 0 * * *", "jobTemplate": {"spec": spec}} if kind == "CronJob" else spec
        return {"apiVersion": "batch/v1", "kind": kind, "metadata": {"name": "job"}, "spec": spec}

    cluster.apply(job(nodeSelector={HOSTNAME: "n1"}))

    cluster.run_fix(cluster.deploy(job()))

    assert [] == rules_of(cluster.deploy(job()))
    assert '"nodeSelector"' not in json.dumps(cluster.stored(job())["spec"])


def test_a_check_predicts_what_the_apply_would_do(cluster: Deployer) -> None:
    manifest = workload("Deployment", "gated", {"replicas": 2})
    cluster.apply(workload("Deployment", "gated", {"replicas": 1}), "--server-side")
    cluster.deploy(manifest)
    cluster.run(["kubectl", "scale", "deployment/gated", "--replicas=3"])

    assert [] == rules_of(cluster.deploy(manifest, state="gated"))
    assert ["apply-conflict"] == rules_of(cluster.deploy(manifest, state="gated", server_side=True))


def test_a_value_that_was_changed_by_hand_is_reverted_unless_forcing_is_off(cluster: Deployer) -> None:
    manifest = workload("Deployment", "forced", {"replicas": 2})
    cluster.deploy(manifest)
    cluster.run(["kubectl", "scale", "deployment/forced", "--replicas=3"])

    assert ["apply-conflict"] == rules_of(cluster.deploy(manifest, server_side_apply={"force_conflicts": False}))
    assert cluster.deploy(manifest)["changed"]
    assert 2 == cluster.stored(manifest)["spec"]["replicas"]


def test_the_port_of_a_service_can_be_changed(cluster: Deployer) -> None:
    cluster.deploy(service("port", 80))

    assert [] == rules_of(cluster.deploy(service("port", 81)))
    assert [81] == [port["port"] for port in cluster.stored(service("port", 81))["spec"]["ports"]]


def simple(kind: str, name: str, **fields: Any) -> Manifest:
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **fields}


def test_an_unchanged_object_is_taken_over_without_a_change(cluster: Deployer) -> None:
    manifest = simple("ConfigMap", "same", data={"a": "1"})
    cluster.apply(manifest)

    checked, applied = cluster.deploy(manifest, check=True), cluster.deploy(manifest)

    assert (False, False, []) == (checked["changed"], applied["changed"], applied["findings"])
    managers = [entry["manager"] for entry in cluster.stored(manifest)["metadata"]["managedFields"]]
    assert "quorum.kube.manifest" in managers


def test_the_diff_shows_a_new_object_and_a_new_order(cluster: Deployer) -> None:
    first, second = (workload("Deployment", "diff", {}, env=env) for env in ([URL, HOST], [HOST, URL]))

    (created,), (reordered,) = cluster.deploy(first)["diff"], cluster.deploy(second, check=True)["diff"]

    assert ({}, first) == (created["before"], created["after"])
    containers = (reordered[side]["spec"]["template"]["spec"]["containers"] for side in ("before", "after"))
    assert [[URL, HOST], [HOST, URL]] == [each[0]["env"] for each in containers]
    assert "managedFields" not in json.dumps(reordered)


def test_an_object_with_a_generated_name_is_created_each_time(cluster: Deployer) -> None:
    manifest = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "generated-"}}

    results = [cluster.deploy(manifest, check=check) for check in (True, False, False)]

    assert [True] * 3 == [result["changed"] for result in results]
    assert 2 == sum("generateName" in each["metadata"] for each in cluster.client.list("ConfigMap"))


def test_a_key_that_is_removed_from_string_data_goes(cluster: Deployer) -> None:
    cluster.deploy(simple("Secret", "keys", stringData={"a": "1", "b": "2"}))
    manifest = simple("Secret", "keys", stringData={"a": "密码"}, data={"a": "MA==", "c": "Mw=="})

    assert cluster.deploy(manifest)["changed"]
    assert {"a": base64.b64encode("密码".encode()).decode(), "c": "Mw=="} == cluster.stored(manifest)["data"]


def test_any_text_arrives_as_it_is(cluster: Deployer) -> None:
    manifest = simple("ConfigMap", "text", data={"a": "你好 \U0001f680 \\ud83d\\ude80 \x7f\x85\u2028\t/", "b": "yes"})

    assert [] == rules_of(cluster.deploy(manifest))
    assert manifest["data"] == cluster.stored(manifest)["data"]


@pytest.mark.parametrize(("manager", "labels"), [(None, {"b"}), ("other", {"a", "b"})])
def test_releases_share_an_object_only_with_different_managers(
    cluster: Deployer, manager: str, labels: set[str]
) -> None:
    first, second = (simple("Namespace", f"shared-{len(labels)}") for _release in range(2))
    first["metadata"]["labels"], second["metadata"]["labels"] = {"a": "1"}, {"b": "1"}

    cluster.deploy(first)
    cluster.deploy(second, server_side_apply={"field_manager": manager})

    assert labels == cluster.stored(second)["metadata"]["labels"].keys() & {"a", "b"}


def test_a_namesake_in_default_does_not_stop_a_new_namespace(cluster: Deployer) -> None:
    cluster.apply(workload("Deployment", "namesake", {}))
    manifest = {**workload("Deployment", "another-selector", {}), "metadata": {"name": "namesake"}}

    assert [] == rules_of(cluster.deploy(manifest, namespace="new", create_namespace=True))


def test_nothing_is_sent_after_a_rejected_dry_run(cluster: Deployer) -> None:
    good, bad = simple("ConfigMap", "good"), service("bad", 80)
    bad["metadata"]["resourceVersion"] = "1"  # Only the API server knows that it is outdated.
    cluster.apply(service("bad", 80))

    result = cluster.deploy([good, bad])

    assert (["refused"], None) == (rules_of(result), result["applied"])
    assert not cluster.client.get(good).accepted


def test_credentials_of_an_earlier_task_are_not_reused(cluster: Deployer) -> None:
    cluster.deploy(simple("ConfigMap", "earlier"))
    login = {"host": cluster.client.address, "username": "a", "password": "b", "validate_certs": False}

    result = cluster.deploy(simple("ConfigMap", "later"), kubeconfig=None, **login)

    assert result["failed"]
