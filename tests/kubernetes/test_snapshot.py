# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster snapshot gives the same results as the live cluster, and contains no secret."""

from __future__ import annotations

import io
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kube_api import api_reader, kube_api, snapshot_writer
from ansible_collections.quorum.kube.tests.kubernetes import faults
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.reader import GROUP, bind_role, documented_role
from ansible_collections.quorum.kube.tests.kubernetes.tasks import Tasks

NAMESPACE = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": faults.NAMESPACE}}
SECRETIVE = faults.changed(
    faults.pod("secretive", nodeName="east-1"),
    {
        "spec.containers[0].env": [{"name": "PASSWORD", "value": "battery-staple"}],
        "spec.containers[0].args": ["--token=battery-staple"],
        "metadata.annotations": {"vault.example/token": "battery-staple"},
    },
)


@pytest.fixture(scope="module")
def plane(binaries: Binaries) -> Iterator[ControlPlane]:
    with ControlPlane(binaries) as running:
        for value in (*faults.NODES, NAMESPACE, SECRETIVE):
            must(running.client.create(value))
        yield running


def predictions(result: dict[str, Any]) -> dict[str, Any]:
    assert "findings" in result, result
    return {name: result[name] for name in ("findings", "placements", "pods", "nodes", "summary")}


def test_a_snapshot_gives_the_results_of_the_live_cluster(plane: ControlPlane, tmp_path: Path) -> None:
    path = tmp_path / "cluster.json"
    manifests = [faults.deployment(), *faults.pending()]
    with Tasks() as tasks:
        checked = tasks.run("quorum.kube.snapshot", access(plane, path=str(path)), check=True)
        assert not path.exists()
        saved = tasks.run("quorum.kube.snapshot", access(plane, path=str(path)))
        again = tasks.run("quorum.kube.snapshot", access(plane, path=str(path)))
        options = {"definition": manifests, "state": "gated", "return_values": ["findings", "placements", "pods"]}
        live = tasks.run("quorum.kube.manifest", access(plane, **options))
        offline = tasks.run("quorum.kube.manifest", {**options, "snapshot": [str(path)]})

    assert (True, True, False) == (checked["changed"], saved["changed"], again["changed"])
    assert (len(faults.NODES), 1, plane.version) == (saved["counts"]["Node"], saved["counts"]["Pod"], saved["version"])
    assert predictions(live) == predictions(offline)
    assert "battery-staple" not in path.read_text()
    assert "secretive" in path.read_text()


def access(plane: ControlPlane, **options: Any) -> dict[str, Any]:
    return {"kubeconfig": str(plane.kubeconfig), **options}


@pytest.mark.filterwarnings("ignore:Unverified HTTPS request")
def test_the_page_size_does_not_change_the_objects(plane: ControlPlane, monkeypatch: pytest.MonkeyPatch) -> None:
    admin = kube_api.ClusterAccess.from_params(access(plane))
    unpaged, paged = io.BytesIO(), io.BytesIO()

    counts = snapshot_writer.write_snapshot(admin, unpaged).counts
    monkeypatch.setattr(api_reader, "PAGE_SIZE", 1)

    assert counts == snapshot_writer.write_snapshot(admin, paged).counts
    assert objects(unpaged) == objects(paged)


def objects(file: io.BytesIO) -> list[str]:
    found = (yaml.safe_load(line) for line in file.getvalue().splitlines())
    return [f"{item['kind']} {item['metadata']['name']}" for each in found for item in each.get("items", ())]


def test_the_role_in_the_documentation_is_enough_and_only_reads(plane: ControlPlane) -> None:
    bind_role(plane.client, {"kind": "User", "name": "gate", "apiGroup": GROUP})
    admin = kube_api.ClusterAccess.from_params(access(plane))
    reader = kube_api.ClusterAccess.from_params(access(plane, impersonate_user="gate"))

    saved = snapshot_writer.write_snapshot(reader, io.BytesIO())

    assert [] == saved.warnings
    assert snapshot_writer.write_snapshot(admin, io.BytesIO()).counts.keys() == saved.counts.keys()
    assert {"list"} == {verb for rule in documented_role()["rules"] for verb in rule["verbs"]}


def test_only_the_node_groups_are_read_from_config_maps(plane: ControlPlane) -> None:
    status = (
        "nodeGroups:\n- name: main\n  health:\n    cloudProviderTarget: 2\n    maxSize: 5\n  error: battery-staple\n"
    )
    for name in ("cluster-autoscaler-status", "other"):
        metadata = {"name": name, "namespace": "kube-system"}
        must(
            plane.client.create(
                {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"status": status}}
            )
        )
    file = io.BytesIO()

    counts = snapshot_writer.write_snapshot(kube_api.ClusterAccess.from_params(access(plane)), file).counts

    assert (1, None) == (counts["NodeGroup"], counts.get("ConfigMap"))
    assert b'"maxSize":5,"metadata":{"name":"main"},"size":2' in file.getvalue()
    assert b"battery-staple" not in file.getvalue()
