# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The real kube-apiserver rejects what the lint rules predict it rejects.

The cases come from the tables of the unit tests. The object of an error must be rejected after all others are created,
and inputs without findings must be accepted. The test creates the pods and claims of workloads, as controllers would.
"""

from __future__ import annotations

import copy
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import (
    PodTemplateRef,
    is_workload,
    pod_templates,
)
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import CLUSTER_SCOPED, RESOURCES, Client, Response
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must

Manifest = dict[str, Any]

TABLES = Path(__file__).resolve().parents[1] / "unit/plugins/module_utils/_kube/lint/tables"
ADMISSION_RULES = (
    "limit-range-refuses",
    "namespace-missing",
    "priority-class-missing",
    "quota-exceeded",
    "quota-needs-amounts",
    "runtime-class-conflict",
    "runtime-class-missing",
    "service-account-missing",
)
DEFAULT_NAMESPACE = "default"
CONFLICT = 409
CREATED_LATER = ("CronJob",)


def cases(with_errors: bool) -> list[Any]:
    """Return the cases with an error, or those without findings.

    `skip_api_server` marks cases that have no finding only because something is unknown or malformed, or
    because an operator creates it.
    """
    found = []
    for rule in ADMISSION_RULES:
        for case in yaml.safe_load((TABLES / f"{rule}.yml").read_text(encoding="utf-8")):
            errors = [each["object"] for each in case["expected"] if each["severity"] == "error"]
            if errors if with_errors else not case["expected"] and not case.get("skip_api_server"):
                found.append(pytest.param(case, errors, id=f"{rule}: {case['case']}"))
    return found


@pytest.fixture(scope="module")
def plane(binaries: Binaries) -> Iterator[ControlPlane]:
    """Start a control plane with the ServiceAccount admission plugin."""
    with ControlPlane(binaries, scheduler=False, admission_off="TaintNodesByCondition") as running:
        must(running.client.create(account(DEFAULT_NAMESPACE)))
        yield running


def account(namespace: str) -> Manifest:
    """Return the account that the controller manager puts into every namespace."""
    return {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default", "namespace": namespace}}


class Sandbox:
    """Creates the objects of a case and deletes them on exit."""

    def __init__(self, client: Client) -> None:
        self._client = client
        self._created: list[Manifest] = []

    def __enter__(self) -> Sandbox:
        return self

    def __exit__(self, *_reason: object) -> None:
        for manifest in reversed(self._created):
            if manifest["kind"] != "Namespace":  # no controller finishes the deletion of a namespace here
                self._client.delete(manifest)

    def create(self, value: Manifest, now: bool = False) -> list[Response]:
        """Create an object, or the pods of a workload. `now` also runs a CronJob."""
        return [self._create(manifest) for manifest in manifests_of(value, now)]

    def _create(self, manifest: Manifest) -> Response:
        answer = self._client.create(manifest)
        if manifest["kind"] in ("Namespace", "PersistentVolumeClaim") and answer.status == CONFLICT:
            return self._client.get(manifest)
        if answer.accepted:
            self._created.append(manifest)
            if manifest["kind"] == "Namespace":
                must(self._client.create(account(manifest["metadata"]["name"])))
        if answer.accepted and manifest["kind"] == "ResourceQuota":
            hard = manifest["spec"]["hard"]
            status = {"hard": hard, "used": {**dict.fromkeys(hard, "0"), **manifest.get("status", {}).get("used", {})}}
            must(self._client.replace({**answer.body, **head(manifest), "status": status}, "status"))
        return answer


def head(manifest: Manifest) -> Manifest:
    return {name: manifest[name] for name in ("apiVersion", "kind")}


def manifests_of(value: Manifest, now: bool = False) -> Iterator[Manifest]:
    """Yield the object, or what its controller creates, with the required fields that the tables omit."""
    value = copy.deepcopy(value)
    known = RESOURCES.get(value["apiVersion"], {})
    if (value["kind"] in CREATED_LATER and not now) or value["kind"] not in known:
        return
    if not is_workload(value):
        if value["kind"] == "Service":
            value["spec"] = {"ports": [{"port": 80}], **value.get("spec", {})}
        if value["kind"] not in CLUSTER_SCOPED:
            value["metadata"].setdefault("namespace", DEFAULT_NAMESPACE)
        yield value
        return
    for ref in pod_templates(value):
        for container in [*ref.spec["containers"], *ref.spec.get("initContainers", ())]:
            container.setdefault("image", "image")
        if value["kind"] == "Deployment" and "selector" in value["spec"]:
            meta = {"name": f"{ref.name}-hash", "namespace": ref.namespace}
            spec = {"replicas": 0, "selector": value["spec"]["selector"], "template": value["spec"]["template"]}
            yield {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": meta, "spec": spec}
        for number in range(ref.replicas or 0):
            name, labels = f"{ref.name}-{number}", ref.metadata.get("labels") or {}
            yield from claims_of(value, ref, name)
            meta = {"name": name, "namespace": ref.namespace, "labels": labels}
            yield {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": ref.spec}


def claims_of(value: Manifest, ref: PodTemplateRef, pod: str) -> Iterator[Manifest]:
    """Yield the claims that controllers create for a pod."""
    for template in value["spec"].get("volumeClaimTemplates", ()):
        meta = {"name": f"{template['metadata']['name']}-{pod}", "namespace": ref.namespace}
        yield {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "spec": template["spec"]}
    for volume in ref.spec.get("volumes", ()):
        if "ephemeral" in volume:
            meta = {"name": f"{pod}-{volume['name']}", "namespace": ref.namespace}
            spec = volume["ephemeral"]["volumeClaimTemplate"]["spec"]
            yield {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "spec": spec}


def namespaces(objects: list[Manifest]) -> list[str]:
    """Return the namespaces that the objects use but do not create."""
    created = {value["metadata"]["name"] for value in objects if value["kind"] == "Namespace"}
    named = {value["metadata"].get("namespace", DEFAULT_NAMESPACE) for value in objects if value["kind"] in kinds()}
    return sorted(name for name in named - created - {DEFAULT_NAMESPACE} if not name.startswith("kube-"))


def kinds() -> set[str]:
    return {kind for names in RESOURCES.values() for kind in names if kind not in CLUSTER_SCOPED}


def title(value: Manifest) -> str:
    """Return the name of an object as the tables write it."""
    meta = value["metadata"]
    return f"{value['kind']} {meta.get('namespace', DEFAULT_NAMESPACE)}/{meta['name']}"


def require_version(plane: ControlPlane, case: Manifest) -> None:
    if "version" in case and not plane.version.startswith(f"{case['version']}."):
        pytest.skip(f"the case is about {case['version']}")


@pytest.mark.parametrize(("case", "errors"), cases(with_errors=True))
def test_the_api_server_rejects_objects_with_errors(plane: ControlPlane, case: Manifest, errors: list[str]) -> None:
    require_version(plane, case)
    with Sandbox(plane.client) as sandbox:
        for value in case.get("cluster", []):
            sandbox.create(value)
        for value in sorted(case["input"], key=lambda value: title(value) in errors):
            answers = sandbox.create(value, now=title(value) in errors)
            if title(value) in errors:
                assert not all(answer.accepted for answer in answers), f"{title(value)} was accepted"


@pytest.mark.parametrize(("case", "errors"), cases(with_errors=False))
def test_the_api_server_accepts_inputs_without_findings(plane: ControlPlane, case: Manifest, errors: list[str]) -> None:
    require_version(plane, case)
    objects = [*case.get("cluster", []), *case["input"]]
    with Sandbox(plane.client) as sandbox:
        for name in namespaces(objects):
            sandbox.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}})
        for value in objects:
            for answer in sandbox.create(value):
                assert answer.accepted, f"{title(value)}: {answer.message}"


def test_a_pod_under_two_budgets_is_never_evicted(plane: ControlPlane) -> None:
    labels = {"app": "web"}
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "web", "namespace": DEFAULT_NAMESPACE, "labels": labels},
        "spec": {"containers": [{"name": "c", "image": "i"}], "nodeName": "node-1"},
    }
    budgets = [
        {
            "apiVersion": "policy/v1",
            "kind": "PodDisruptionBudget",
            "metadata": {"name": name, "namespace": DEFAULT_NAMESPACE},
            "spec": {"maxUnavailable": 1, "selector": {"matchLabels": labels}},
        }
        for name in ("one", "two")
    ]
    with Sandbox(plane.client) as sandbox:
        for value in (pod, *budgets):
            assert all(answer.accepted for answer in sandbox.create(value))
        pod["metadata"]["name"] = "web-0"
        running = {**must(plane.client.get(pod)), **head(pod), "status": {"phase": "Running"}}
        must(plane.client.replace(running, "status"))
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": pod["metadata"]}
        path = f"/api/v1/namespaces/{DEFAULT_NAMESPACE}/pods/web-0/eviction"
        answer = plane.client.request("POST", path, eviction)
    assert (500, True) == (answer.status, "more than one PodDisruptionBudget" in answer.message), answer
