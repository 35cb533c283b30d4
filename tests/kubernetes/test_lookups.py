# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With a live cluster, the gate reads the keys of ConfigMaps and Secrets, and knows what it rejects."""

from __future__ import annotations

import base64
import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.time_zones import TIME_ZONES
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.checks.lookups import with_lookups
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.request import read_request
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.reader import reader_token
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.kubernetes.test_applying import COMMAND, workload
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest_edits import node
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import options, run_default

Manifest = dict[str, Any]
PASSWORD = "battery-staple"


def web(*secrets: str, optional: bool = False) -> Manifest:
    sources = [{"secretRef": {"name": name, "optional": optional}} for name in secrets]
    return workload("Deployment", "web", {}, envFrom=[{"configMapRef": {"name": "settings"}}, *sources])


def job(**spec: Any) -> Manifest:
    pod = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "a:1"}], **spec}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "init"}, "spec": {"template": {"spec": pod}}}


@pytest.fixture(scope="module")
def plane(binaries: Binaries) -> Iterator[ControlPlane]:
    with blank_plane(binaries, scheduler=False) as running:
        must(running.client.create(node("n1")))
        for kind, name in (("ConfigMap", "settings"), ("Secret", "db")):
            metadata = {"name": name, "annotations": {"copy": PASSWORD}}
            must(running.client.create({"apiVersion": "v1", "kind": kind, "metadata": metadata}))
        yield running


@pytest.mark.parametrize(
    ("manifests", "expected"),
    [
        pytest.param([web("db")], [], id="both exist"),
        pytest.param([web("bd")], ["warning"], id="a Secret is missing"),
        pytest.param([web("bd", optional=True)], [], id="it is optional"),
        pytest.param([web("../configmaps/settings")], [], id="no object has such a name"),
        pytest.param([web("bd"), job(serviceAccountName="init")], ["note"], id="a Job may create it"),
        pytest.param([web("bd"), job()], ["warning"], id="a Job without rights"),
        pytest.param(
            [web("bd"), {"apiVersion": "example.com/v1", "kind": "Database", "metadata": {"name": "a"}}],
            ["note"],
            id="an operator may create it",
        ),
    ],
)
def test_a_missing_object(plane: ControlPlane, manifests: list[Manifest], expected: list[str]) -> None:
    result = run_default(definition=manifests, kubeconfig=str(plane.write_kubeconfig()))

    assert expected == [each.severity for each in result.findings if each.rule == "configuration-missing"]
    assert PASSWORD not in repr(result)


def configuration(kind: str, name: str, value: str = PASSWORD, **fields: Any) -> Manifest:
    data = {"stringData" if kind == "Secret" else "data": {"password": value}}
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **data, **fields}


def problems(plane: ControlPlane, *manifests: Manifest) -> list[tuple[str, str, str, str]]:
    result = run_default(definition=list(manifests), kubeconfig=str(plane.write_kubeconfig()))
    return [(each.severity, each.rule, each.field, each.message) for each in result.findings if each.severity != "note"]


@pytest.mark.parametrize(("kind", "source"), [("ConfigMap", "configMapKeyRef"), ("Secret", "secretKeyRef")])
def test_a_wrong_key_gets_the_findings_of_an_object_in_the_release(plane: ControlPlane, kind: str, source: str) -> None:
    stored = configuration(kind, "keys")
    must(plane.client.create(stored))
    right, wrong = (
        workload("Deployment", "web", {}, env=[{"name": "A", "valueFrom": {source: {"name": "keys", "key": key}}}])
        for key in ("password", "pasword")
    )

    (found,) = problems(plane, wrong)

    assert ("error", "configuration-key-missing") == found[:2]
    assert [found] == problems(plane, wrong, stored)
    assert [] == problems(plane, right)
    assert [] == problems(plane, wrong, configuration(kind, "keys", data={"pasword": "YQ=="}))
    assert ["warning"] == [each[0] for each in problems(plane, wrong, job(serviceAccountName="default"))]


@pytest.mark.parametrize("kind", ["ConfigMap", "Secret"])
@pytest.mark.parametrize("immutable", [True, False])
def test_an_update_gets_the_answer_of_the_api_server(plane: ControlPlane, kind: str, immutable: bool) -> None:
    name = f"frozen-{immutable}".lower()
    must(plane.client.create(configuration(kind, name, immutable=immutable)))

    for value in (PASSWORD, "another"):
        manifest = configuration(kind, name, value, immutable=immutable)
        found = problems(plane, manifest)

        response = plane.client.request(
            "PUT", f"/api/v1/namespaces/default/{kind.lower()}s/{name}", manifest, dryRun="All"
        )
        assert ([] if response.accepted else [("error", "immutable-field")]) == [each[:2] for each in found]
        assert all(f"{field}: {message}" in response.message for _severity, _rule, field, message in found)
    assert "error" not in [each[0] for each in problems(plane, configuration(kind, name, "${A}", immutable=immutable))]


@pytest.mark.parametrize("immutable", [True, False])
def test_no_value_of_a_secret_is_kept(plane: ControlPlane, immutable: bool) -> None:
    secret = configuration("Secret", f"kept-{immutable}".lower(), immutable=immutable)
    secret["metadata"]["annotations"] = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(secret)}
    must(plane.client.create(secret))
    name = secret["metadata"]["name"]
    request = read_request(options(definition=[web(name)], kubeconfig=str(plane.write_kubeconfig())))

    lookups = with_lookups(request, request.options.cluster.access)[0].lookups

    assert {("ConfigMap", "default", "settings"), ("Secret", "default", name)} == lookups.keys()
    assert "'password'" in repr(lookups)
    assert PASSWORD not in repr(lookups)
    assert base64.b64encode(PASSWORD.encode()).decode() not in repr(lookups)


def test_the_reader_role_gets_one_note_and_a_complete_result(plane: ControlPlane) -> None:
    kubeconfig = plane.write_kubeconfig(reader_token(plane.client))
    command = [sys.executable, "-m", COMMAND, "-f-", "-ojson", f"--kubeconfig={kubeconfig}"]

    done = subprocess.run(command, input=json.dumps(web("a", "b")), capture_output=True, text=True, check=False)

    assert (0, "") == (done.returncode, done.stderr)
    (finding,) = json.loads(done.stdout)["findings"]
    assert "note" == finding["severity"]
    assert finding["message"].startswith("not known whether ConfigMap default/settings and 2 more exist")


@pytest.mark.parametrize("address", ["10.0.0.9", "10.0.0.0", "10.0.0.255", "192.0.2.9"])
def test_a_cluster_ip_gets_the_answer_of_the_api_server(plane: ControlPlane, address: str) -> None:
    if plane.client.request("GET", "/apis/networking.k8s.io/v1/servicecidrs").status == 404:
        pytest.skip("this version has no ServiceCIDR")
    spec = {"clusterIP": address, "ports": [{"port": 80}]}
    service = {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": "ip-" + address.replace(".", "-")},
        "spec": spec,
    }

    (checked,) = run_default(definition=[service], kubeconfig=str(plane.write_kubeconfig())).objects or [None]

    response = plane.client.create(service)  # A dry run has another message.
    assert response.accepted == (checked is None)
    assert response.accepted or checked.errors[0].text in response.message


def test_the_api_server_accepts_no_time_zone_that_the_gate_lacks(plane: ControlPlane) -> None:
    """A zone that the gate's table lacks would be a false error."""
    spec = {"schedule": "0 3 * * *", "jobTemplate": {"spec": job()["spec"]}}
    files = Path("/usr/share/zoneinfo")
    names = {str(path.relative_to(files)) for path in files.rglob("*") if path.is_file()} - {"localtime", "posixrules"}
    unknown = [name for name in names - TIME_ZONES if not name.startswith(("posix/", "right/"))]

    for zone in ("Asia/Beijing", *unknown):
        cron_job = {"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": "a"}}
        assert not plane.client.create({**cron_job, "spec": {**spec, "timeZone": zone}}, dry_run=True).accepted, zone
