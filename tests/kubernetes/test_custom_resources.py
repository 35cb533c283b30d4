# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""CRDs and custom resources get the errors, warnings and unknown fields of the real kube-apiserver."""

from __future__ import annotations

import time
from copy import deepcopy
from pathlib import Path
from random import Random
from typing import Any

import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import NEWEST_MINOR, FeatureGates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.custom.catalog import Catalog
from ansible_collections.quorum.kube.tests.kubernetes.client import Client
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.outcomes import (
    Manifest,
    assert_no_difference,
    error_differences,
    resource_path,
    warning_differences,
)

CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
DATA = yaml.safe_load((Path(__file__).parent / "cases" / "custom_resources.yml").read_text(encoding="utf-8"))
FIELDS = DATA["fields"] | {name: {"type": "string", "format": name} for name in DATA["formats"]}
FIELDS |= {f"pattern{index}": {"type": "string", "pattern": each} for index, each in enumerate(DATA["patterns"])}
TIMEOUT_SECONDS = 20


def definition(group: str, fields: Manifest) -> Manifest:
    schema = {"type": "object", "properties": {"spec": {"type": "object", "properties": deepcopy(fields)}}}
    versions = [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}]
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"things.{group}"},
        "spec": {
            "group": group,
            "scope": "Cluster",
            "names": {"kind": "Thing", "plural": "things"},
            "versions": versions,
        },
    }


def differences(client: Client, path: str, manifest: Manifest, catalog: Catalog, gates: FeatureGates) -> list[str]:
    """Compare the messages with the newest server, and only the verdict and the warnings with older ones."""
    response, result = client.request("POST", path, manifest, dryRun="All"), catalog.check(manifest)
    assert result is not None
    if response.accepted and not result.errors:
        unknown = [("", f'unknown field "{each.path}"') for each in result.unknown_fields]
        return warning_differences(response, [*result.warnings, *unknown])
    if result.errors and not response.accepted and (response.status != 422 or gates.version.minor < NEWEST_MINOR):
        return []
    return error_differences(response, result.errors, gates) or ([] if response.causes else [response.message])


def test_generated_definitions(client: Client, gates: FeatureGates, seed: int, count: int) -> None:
    results = {}
    for number in range(seed, seed + max(count // 4, 20)):
        random = Random(number)
        crd = definition("generated.example.com", dict(random.sample(sorted(DATA["fields"].items()), 2)))
        version = crd["spec"]["versions"][0]
        root = version["schema"]["openAPIV3Schema"]
        fields = list(root["properties"]["spec"]["properties"].values())
        if random.random() < 0.2:
            crd["spec"]["versions"].append({**deepcopy(version), "name": "v2", "storage": False})
        targets = [("spec", crd["spec"]), ("version", version), ("schema", root)]
        targets += [("schema", each) for field in fields for each in (field, field.get("items", field))]
        for level, target in random.sample(targets, random.randint(1, 2)):
            target.update(deepcopy(random.choice(DATA["changes"][level])))
        results[number] = differences(client, CRDS, crd, Catalog([], gates), gates)

    assert_no_difference("CRDs", results)


def test_the_default_of_an_int_or_string_can_have_any_type(client: Client, gates: FeatureGates) -> None:
    crd = definition("default.example.com", {"port": {"x-kubernetes-int-or-string": True, "default": True}})

    assert [] == differences(client, CRDS, crd, Catalog([], gates), gates)


def test_an_owner_without_a_uid(client: Client, gates: FeatureGates) -> None:
    crd = definition("owned.example.com", {})
    crd["metadata"]["ownerReferences"] = [{"apiVersion": "v1", "kind": "Namespace", "name": "default"}]

    assert [] == differences(client, CRDS, crd, Catalog([], gates), gates)


def value_for(schema: Manifest, random: Random) -> Any:
    """Return a value that usually has the type of the schema."""
    type_ = schema.get("type") if random.random() < 0.92 else None
    if type_ == "array":
        return [value_for(schema["items"], random) for _item in range(random.randrange(4))]
    if type_ == "object":
        other = schema.get("additionalProperties")
        fields = schema.get("properties") or dict.fromkeys("abc", other if isinstance(other, dict) else {})
        return {name: value_for(each, random) for name, each in fields.items() if random.random() < 0.7}
    return random.choice(schema.get("example") or DATA["values"][type_ if type_ in DATA["values"] else "any"])


def test_generated_resources(client: Client, gates: FeatureGates, seed: int, count: int) -> None:
    crd = definition("example.com", FIELDS)
    version = crd["spec"]["versions"][0]
    version["subresources"] = {"status": {}}
    version["schema"]["openAPIV3Schema"]["properties"]["status"] = {"type": "object", "required": ["phase"]}
    crd["spec"]["versions"].append({**version, "name": "v1beta1", "storage": False, "deprecated": True})
    catalog = Catalog([prune_object(must(client.request("POST", CRDS, crd)))], gates)
    base = {"apiVersion": "example.com/v1", "kind": "Thing", "metadata": {"name": "a"}}
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not resource_path(client, base):
        assert time.monotonic() < deadline, "the CRD is not established"
        time.sleep(0.05)

    strings = [name for name, schema in FIELDS.items() if schema.get("type") == "string"]
    cases = {
        text: {"spec": dict.fromkeys(strings, text)} for text in [*DATA["formats"].values(), *DATA["values"]["string"]]
    }
    cases |= {str(each): each for each in DATA["changes"]["resource"]}
    for number in range(seed, seed + count // 2):
        random = Random(number)
        names = random.sample(sorted(DATA["fields"]), random.randint(1, 2))
        cases[number] = {"spec": {name: value_for(FIELDS[name], random) for name in names}}
    results = {}
    for case, fields in cases.items():
        manifest = {**base, **fields}
        results[case] = differences(client, f"/apis/{manifest['apiVersion']}/things", manifest, catalog, gates)
    must(client.request("DELETE", f"{CRDS}/{crd['metadata']['name']}"))

    assert_no_difference("custom resources", results)
