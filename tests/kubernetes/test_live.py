# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`schedule_info` reads a live cluster and agrees with its scheduler."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects.served_apis import is_built_in
from ansible_collections.quorum.kube.plugins.module_utils._kube_api import api_reader, kube_api
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import RESOURCES, Client
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.reader import wait_for_permission
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane

SECONDS = 20
Manifest = dict[str, Any]


def node(name: str, cpu: str, **spec: Any) -> Manifest:
    amounts = {"cpu": cpu, "memory": "8Gi", "pods": "110"}
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name},
        "spec": spec,
        "status": {"allocatable": amounts, "capacity": amounts},
    }


def pod(name: str, cpu: str, **spec: Any) -> Manifest:
    container = {"name": "c", "image": "i", "resources": {"requests": {"cpu": cpu}}}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "namespace": "default"},
        "spec": {"containers": [container], **spec},
    }


NODES = [
    node("full", "2"),
    node("small", "1"),
    node("tainted", "8", taints=[{"key": "dedicated", "value": "db", "effect": "NoSchedule"}]),
]
PENDING = pod("pending", "1500m")
FITTING = pod("fitting", "200m")


@pytest.fixture(scope="module")
def plane(binaries: Binaries) -> Iterator[ControlPlane]:
    with blank_plane(binaries) as running:
        for manifest in (*NODES, pod("placed", "1900m", nodeName="full"), PENDING):
            must(running.client.create(manifest))
        yield running


def event_of(client: Client, manifest: Manifest) -> str:
    """Return the message of the PodScheduled condition, which equals that of the event."""
    until = time.monotonic() + SECONDS
    while time.monotonic() < until:
        for condition in must(client.get(manifest)).get("status", {}).get("conditions") or []:
            if condition["type"] == "PodScheduled" and condition["status"] == "False":
                return str(condition["message"])
        time.sleep(0.05)
    raise AssertionError(f"the scheduler set no condition within {SECONDS} s")


def schedule_info(**options: Any) -> dict[str, Any]:
    """Run the module through Ansible and return its result, with the warnings in `stderr`."""
    arguments = json.dumps({"definition": [PENDING, FITTING], **options})
    run = [sys.executable, "-m", "ansible", "adhoc", "localhost", "-i", "localhost,", "-c", "local"]
    interpreter = f"ansible_python_interpreter={sys.executable}"
    environment = {name: value for name, value in os.environ.items() if not name.startswith("K8S_AUTH_")}
    ran = subprocess.run(
        [*run, "-e", interpreter, "-m", "quorum.kube.schedule_info", "-a", arguments],
        env={**environment, "ANSIBLE_STDOUT_CALLBACK": "ansible.builtin.minimal"},
        capture_output=True,
        text=True,
        check=False,
        stdin=subprocess.DEVNULL,
    )
    _head, found, output = ran.stdout.partition(" => ")
    assert found, ran.stderr
    return {**json.loads(output), "stderr": ran.stderr}


def without_output(result: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in result.items() if name not in ("stderr", "invocation", "warnings")}


def test_the_result_equals_the_event_and_that_for_a_snapshot(plane: ControlPlane) -> None:
    event = event_of(plane.client, PENDING)
    lists = [
        {"apiVersion": version, "kind": f"{kind}List", "items": plane.client.list(kind, version)}
        for version, kind in api_reader.KINDS
        if kind in RESOURCES.get(version, {})
    ]

    live = schedule_info(kubeconfig=str(plane.kubeconfig), kubernetes_version=plane.version)

    assert ["no", "yes"] == [result["schedulable"] for result in live["results"]], live
    assert [event, ""] == [result["message"] for result in live["results"]]
    assert [[], ["small"]] == [result["feasible"] for result in live["results"]]
    saved = schedule_info(cluster_objects=lists, kubernetes_version=plane.version)
    assert without_output(saved) == without_output(live)
    assert "cannot list" not in live["stderr"]


def test_a_drain_of_the_live_cluster(plane: ControlPlane, capsys: pytest.CaptureFixture[str]) -> None:
    code = command.run(["--drain", "full", "--kubeconfig", str(plane.kubeconfig), "-o", "json"])

    messages = [each["message"] for each in json.loads(capsys.readouterr().out)["findings"]]
    assert (1, ["draining full loses placed: no controller would recreate it"]) == (code, messages)


@pytest.mark.filterwarnings("ignore:Unverified HTTPS request")
def test_paged_lists_are_complete(plane: ControlPlane, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(api_reader, "PAGE_SIZE", 2)
    access = kube_api.ClusterAccess.from_params({"kubeconfig": str(plane.kubeconfig)})

    found = {each["kind"]: len(each["items"]) for each in kube_api.live_objects(access).lists}

    assert len(NODES) == found["NodeList"]
    assert len(plane.client.list("Pod")) == found["PodList"]
    assert len(plane.client.list("Namespace")) == found["NamespaceList"] > 2


def test_a_forbidden_kind_causes_a_warning(plane: ControlPlane) -> None:
    """A user who may list nodes and pods, but nothing else."""
    rules = [{"apiGroups": [""], "resources": ["nodes", "pods"], "verbs": ["list"]}]
    group = "rbac.authorization.k8s.io"
    subject = {"kind": "User", "name": "reader", "apiGroup": group}
    for path, body in (
        ("clusterroles", {"kind": "ClusterRole", "rules": rules}),
        (
            "clusterrolebindings",
            {
                "kind": "ClusterRoleBinding",
                "roleRef": {"apiGroup": group, "kind": "ClusterRole", "name": "reader"},
                "subjects": [subject],
            },
        ),
    ):
        manifest = {"apiVersion": f"{group}/v1", "metadata": {"name": "reader"}, **body}
        must(plane.client.request("POST", f"/apis/{group}/v1/{path}", manifest))
    wait_for_permission(plane.client, "reader", "list", "nodes")

    found = schedule_info(kubeconfig=str(plane.kubeconfig), impersonate_user="reader")
    forbidden = schedule_info(kubeconfig=str(plane.kubeconfig), impersonate_user="stranger")

    assert ["no", "yes"] == [result["schedulable"] for result in found["results"]], found
    assert "cannot list namespaces: 403 Forbidden" in " ".join([*found.get("warnings", ()), found["stderr"]])
    assert "DEPRECATION" not in found["stderr"]
    assert "the live cluster: cannot list nodes: 403 Forbidden" in forbidden["msg"]


def test_an_unreachable_cluster_is_one_clear_error() -> None:
    nowhere = schedule_info(host="https://127.0.0.1:1", api_key="x", validate_certs=False)
    both = schedule_info(live=True, cluster_objects=NODES)

    assert nowhere["msg"].startswith("the live cluster: ")
    assert both["msg"].startswith("live: true together with cluster_objects (expected a live cluster or a snapshot")


@pytest.mark.filterwarnings("ignore:Unverified HTTPS request")
def test_every_kind_of_a_snapshot_is_found(plane: ControlPlane) -> None:
    access = kube_api.ClusterAccess.from_params({"kubeconfig": str(plane.kubeconfig)})

    found = [each["kind"] for each in kube_api.live_objects(access).lists]

    gates = parse_feature_gates(plane.version, None)
    assert [f"{kind}List" for version, kind in api_reader.KINDS if is_built_in(version, kind, gates)] == found
