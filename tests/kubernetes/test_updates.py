# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gate rejects the updates that the real kube-apiserver rejects, given only what a snapshot contains."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import NEWEST_MINOR, FeatureGates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import SchemaCache
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.updates.kinds import update_rejections
from ansible_collections.quorum.kube.tests.kubernetes.client import Client, collection_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.generators import Generator
from ansible_collections.quorum.kube.tests.kubernetes.outcomes import (
    assert_no_difference,
    diagnostics,
    error_differences,
    resource_path,
)
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.validation.table_cases import errors_of

CASES = yaml.safe_load((Path(__file__).parent / "cases" / "updates.yml").read_text(encoding="utf-8"))
# All fields of this CRD are required, and a snapshot does not record the applied fields of nodes.
WITHOUT_REMOVALS = ("CustomResourceDefinition", "Node")
APPLY, MERGE = "application/apply-patch+yaml", "application/merge-patch+json"


@pytest.fixture
def created(client: Client) -> Iterator[list[str]]:
    """The paths of objects to delete after the test. No controller runs that would remove their finalizers."""
    paths: list[str] = []
    yield paths
    for path in paths:
        client.request("PATCH", path, {"metadata": {"finalizers": None}}, MERGE)
        client.request("DELETE", path, {"gracePeriodSeconds": 0, "propagationPolicy": "Background"})


def merged(value: Any, patch: Any) -> Any:
    """Apply a JSON merge patch, in which a mapping also changes the first item of a list."""
    if isinstance(patch, dict) and isinstance(value, list):
        return [merged(value[0], patch), *value[1:]]
    if isinstance(patch, dict) and isinstance(value, dict):
        fields = value | {name: merged(value.get(name), each) for name, each in patch.items()}
        return {name: each for name, each in fields.items() if each is not None}
    return patch


def removals(value: Any) -> Iterator[dict[str, Any]]:
    """Yield a patch for each field of a manifest that removes it."""
    value = value[0] if isinstance(value, list) else value
    for name in sorted(value.keys() - {"apiVersion", "metadata"}) if isinstance(value, dict) else ():
        yield from ({name: patch} for patch in (None, *removals(value[name])))


@pytest.mark.parametrize("name", CASES)
def test_changes(client: Client, gates: FeatureGates, created: list[str], name: str) -> None:
    case, metadata = CASES[name], {"name": name.lower().replace(" ", "-")}
    manifest = {"apiVersion": "v1", "kind": name.split(maxsplit=1)[0], "metadata": metadata, **case["object"]}
    if not (collection := resource_path(client, manifest)) and gates.version.minor < NEWEST_MINOR:
        pytest.skip("this version does not serve the kind")
    path = f"{collection}/{manifest['metadata']['name']}"
    created.append(path)
    by_helm = must(client.request("POST", collection, manifest, dryRun="All", fieldManager="helm"))
    assert [] == update_rejections(manifest, prune_object(by_helm), gates, SchemaCache())
    stored = must(client.request("PATCH", path, manifest, APPLY, fieldManager="test"))
    if "status" in case:
        stored = must(client.request("PATCH", f"{path}/status", {"status": case["status"]}, MERGE))
    stored, results, rejected = prune_object(stored), {}, 0
    optional = (each for each in removals(case["object"]) if not errors_of(merged(manifest, each), gates))
    for patch in [{}, *case["changes"], *(() if name in WITHOUT_REMOVALS else optional)]:
        new = merged(manifest, patch)
        response = client.request("PATCH", path, new, APPLY, fieldManager="test", dryRun="All", force="true")
        errors = [each.error for each in update_rejections(new, stored, gates, SchemaCache())]
        results[str(patch)] = error_differences(response, errors, gates)
        if not response.accepted and not response.causes:  # admission
            messages = [each.message for each in diagnostics(["immutable-field"], new, gates, stored)]
            assert [response.message.partition(" is forbidden: ")[2]] == messages, response.message
        rejected += not response.accepted

    assert rejected
    assert_no_difference("updates", results)


def test_applying_a_generated_manifest_again_is_clean(
    client: Client, gates: FeatureGates, seed: int, count: int
) -> None:
    results = {}
    for number in range(seed, seed + max(count // 3, 30)):
        generator = Generator(number, error_rate=0.0)
        manifest = generator.workload() if number % 3 else generator.pod()
        # Helm also owns the defaults, which must not count as removed.
        response = client.request("POST", collection_path(manifest), manifest, dryRun="All", fieldManager="helm")
        if response.accepted:
            forms = (response.body, prune_object(response.body))
            found = (update_rejections(manifest, stored, gates, SchemaCache()) for stored in forms)
            results[number] = [rejection.changed for each in found for rejection in each]

    assert_no_difference("updates", results)
