# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A snapshot has the custom resources that the lint rules read, and the rules know the resources of the API server."""

from __future__ import annotations

import io
import json
import time
from collections.abc import Iterator
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Document
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.operators import CUSTOM_KINDS, GATEWAY_API
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.engine import run_rules
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.framework.context import CheckContext
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.module_utils._kube_api import kube_api, snapshot_writer
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.reader import TIMEOUT_SECONDS, reader_token
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane

SECRET = "battery-staple"
SAVED = {key: each for key, each in CUSTOM_KINDS.items() if each.saved is not None}
SCHEMA = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
LISTENER = {"name": "https", "port": 443, "protocol": "HTTPS", "tls": {"options": {"key": SECRET}}}


@pytest.fixture(scope="module")
def plane(binaries: Binaries) -> Iterator[ControlPlane]:
    with blank_plane(binaries) as running:
        yield running


def findings(manifest: dict[str, Any], snapshot: Snapshot | None = None) -> list[tuple[str, str]]:
    context = CheckContext([Document(manifest, "input.yml", 1, None)], snapshot)
    return [(each.rule, each.message) for each in run_rules(context).findings]


def create_with_crd(plane: ControlPlane, group: str, kind: str, is_cluster_scoped: bool) -> None:
    """Create a kind whose first version is not served, and an object of it that is full of secrets."""
    plural = kind.lower() + ("es" if kind.endswith("s") else "s")
    crd = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{group}", "annotations": {"api-approved.kubernetes.io": "unapproved"}},
        "spec": {
            "group": group,
            "scope": "Cluster" if is_cluster_scoped else "Namespaced",
            "names": {"kind": kind, "plural": plural},
            "versions": [
                {"name": name, "served": name == "v2", "storage": name == "v2", "schema": SCHEMA}
                for name in ("v1", "v2")
            ],
        },
    }
    must(plane.client.request("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", crd))
    value = {
        "apiVersion": f"{group}/v2",
        "kind": kind,
        "metadata": {"name": "main", "annotations": {"kubernetes.io/description": SECRET}},
        "spec": {"password": SECRET, "listeners": [LISTENER]},
        "status": {"message": SECRET},
    }
    path = f"/apis/{group}/v2/{'' if is_cluster_scoped else 'namespaces/default/'}{plural}"
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not (response := plane.client.request("POST", path, value)).accepted:
        assert time.monotonic() < deadline, response.message
        time.sleep(0.05)


@pytest.mark.filterwarnings("ignore:Unverified HTTPS request")
def test_the_documented_role_saves_the_custom_resources_without_secrets(plane: ControlPlane) -> None:
    for (group, kind), known in SAVED.items():
        create_with_crd(plane, group, kind, known.is_cluster_scoped)
    kubeconfig = plane.write_kubeconfig(reader_token(plane.client))
    route = {
        "apiVersion": f"{GATEWAY_API}/v1",
        "kind": "GRPCRoute",
        "metadata": {"name": "web"},
        "spec": {"parentRefs": [{"name": "main", "sectionName": "http"}, {"name": "other"}]},
    }
    file = io.BytesIO()

    summary = snapshot_writer.write_snapshot(kube_api.ClusterAccess.from_params({"kubeconfig": str(kubeconfig)}), file)

    assert [] == summary.warnings
    assert {kind: 1 for _group, kind in SAVED} == {kind: summary.counts[kind] for _group, kind in SAVED}
    assert SECRET.encode() not in file.getvalue()
    found = findings(route, Snapshot(map(json.loads, file.getvalue().splitlines())))
    assert ["crd-missing", "reference-missing", "route-not-attached"] == [rule for rule, _message in found]


def test_a_role_with_the_resources_and_verbs_of_the_api_server_has_no_finding(plane: ControlPlane) -> None:
    groups = must(plane.client.request("GET", "/apis"))["groups"]
    paths = {"": "/api/v1", **{each["name"]: f"/apis/{each['preferredVersion']['groupVersion']}" for each in groups}}
    rules = [
        {"apiGroups": [group], "resources": [each["name"]], "verbs": each["verbs"]}
        for group, path in paths.items()
        for each in must(plane.client.request("GET", path))["resources"]
    ]
    role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "all"}}

    assert [] == findings({**role, "rules": rules})
    assert ["role-grants-nothing"] == [
        rule for rule, _message in findings({**role, "rules": [{**rules[0], "apiGroups": ["apps"]}]})
    ]
