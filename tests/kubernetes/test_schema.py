# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the tables of fields, APIs and feature gates, and their generator, with the real kube-apiserver."""

from __future__ import annotations

import re
import subprocess
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.feature_gates import GATES
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import (
    NEWEST_MINOR,
    FeatureGates,
    parse_feature_gates,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects.served_apis import (
    is_built_in_group,
    served_by_default,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import fields_of
from ansible_collections.quorum.kube.tests.kubernetes import new_version
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import Client
from ansible_collections.quorum.kube.tests.kubernetes.openapi import TableError, published, served_kinds, structs_of

# The switches for all gates of a stage, and the gates of client-go (`features/known_features.go`).
NOT_IN_THE_FEATURE_LIST = re.compile(
    "AllAlpha|AllBeta|AtomicFIFO|Clients|Informer|InOrder|ManagedFieldsOptOutClient|UnlockWhile|WatchListClient"
)


def test_the_fields_are_those_that_the_server_publishes(client: Client, kubernetes_version: str) -> None:
    if parse_feature_gates(kubernetes_version, None).version.minor != NEWEST_MINOR:
        pytest.skip(f"the table is that of 1.{NEWEST_MINOR}, the binaries are {kubernetes_version}")
    schema = published(client)

    assert schema == {name: fields_of(name) for name in schema}


def test_the_served_apis_are_those_of_the_server(client: Client, gates: FeatureGates) -> None:
    served = served_kinds(client.request("GET", "/openapi/v2").body)
    # Other tests add CRDs.
    expected = {(version, kind) for version, kind in served if is_built_in_group(version.rpartition("/")[0])}

    assert expected == set(served_by_default(gates))


def test_the_feature_gates_have_the_names_and_defaults_of_the_server(
    binaries: Binaries, client: Client, gates: FeatureGates
) -> None:
    """The defaults in the usage ignore `--min-compatibility-version`, so the metrics have the states."""
    usage = subprocess.run([binaries.kube_apiserver, "--help"], capture_output=True, text=True, check=True).stdout
    listed = re.findall(r"(\w+)=true\|false \(\w+ - default=", usage)
    metrics = client.request("GET", "/metrics").body["message"]
    states = dict(re.findall(r'kubernetes_feature_enabled{name="(\w+)".*} (\d)', metrics))
    names = {name for name in listed if not NOT_IN_THE_FEATURE_LIST.match(name)} | (states.keys() & GATES)
    expected = {name: states[name] == "1" for name in names}

    assert len(expected) > 50
    assert expected == {name: gates.enabled(name) for name in expected if name in GATES}


def test_a_new_version_gets_its_fields_apis_and_feature_gates(client: Client) -> None:
    document, minor = client.request("GET", "/openapi/v2").body, NEWEST_MINOR + 1
    types, paths = document["definitions"], document["paths"]
    types["io.k8s.api.core.v1.Lid"] = {"properties": {"isOpen": {"type": "boolean"}}}
    for struct in ("Container", "PodStatus"):
        types[f"io.k8s.api.core.v1.{struct}"]["properties"]["lid"] = {"$ref": "#/definitions/io.k8s.api.core.v1.Lid"}
    for version, kind in (("v1", "Lid"), ("v3", "Job")):
        key = {"group": "batch", "version": version, "kind": kind}
        paths[f"/apis/batch/{version}/{kind}"] = {"post": {"x-kubernetes-group-version-kind": key}}
    del paths["/apis/batch/v1/jobs"], paths["/apis/batch/v1/namespaces/{namespace}/jobs"]
    del paths["/apis/batch/v1/watch/jobs"], paths["/apis/batch/v1/watch/namespaces/{namespace}/jobs"]
    spec = {"version": f"1.{minor}", "preRelease": "GA", "default": True, "lockToDefault": True}
    graduating, removed = [name for name, history in GATES.items() if history.endswith("beta+")][-2:]
    features = [{"name": name, "versionedSpecs": [spec]} for name in ("Lids", graduating)]
    later = {**spec, "default": False, "minCompatibilityVersion": spec["version"]}  # applies one version later
    features[0]["versionedSpecs"] = [spec, later]

    files = new_version.generated_files(minor, document, features)

    def new_lines(path: Any, pattern: str) -> list[str]:
        old = path.read_text().splitlines()
        return [line.strip() for line in files[path].splitlines() if line not in old and re.search(pattern, line)]

    assert ['"Lid": "isOpen:b",'] == new_lines(new_version.KUBE / "validation/schema/pod_fields.py", '"Lid"')
    assert [f"{minor} Container.lid"] == new_lines(new_version.ADDED_FIELDS, "")
    assert [f"batch/v1 {minor} Lid", f"batch/v3 {minor} Job"] == new_lines(new_version.SERVED_APIS, "batch")
    assert [f"batch/v1 {minor} batch/v3 Job"] == new_lines(new_version.REMOVED_APIS, "batch")
    assert [f"OLDEST_MINOR, NEWEST_MINOR = 28, {minor}"] == new_lines(new_version.VERSIONS, "")
    assert [
        f'"Lids": "{minor}:ga+L",',
        f'"{graduating}": "{GATES[graduating]} {minor}:ga+L",',
        f'"{removed}": "{GATES[removed]} {minor}:removed",',
    ] == new_lines(new_version.FEATURE_GATES, f'"(Lids|SidecarContainers|{graduating}|{removed})"')


def test_two_different_structs_cannot_share_a_name(client: Client) -> None:
    document = client.request("GET", "/openapi/v2").body
    document["definitions"]["io.k8s.api.discovery.v1.EndpointPort"]["properties"]["weight"] = {"type": "integer"}

    with pytest.raises(TableError, match=r"discovery\.v1\.EndpointPort has the name of another struct"):
        structs_of(document)
