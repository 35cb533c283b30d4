# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the validation errors of the gate and the real kube-apiserver."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Callable
from typing import Any, Optional

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates, parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.validator import KINDS, Validator
from ansible_collections.quorum.kube.tests.kubernetes import corpus, totals
from ansible_collections.quorum.kube.tests.kubernetes.client import RESOURCES, Client
from ansible_collections.quorum.kube.tests.kubernetes.comparison import compare, validity_difference
from ansible_collections.quorum.kube.tests.kubernetes.generators import Fields, Generator
from ansible_collections.quorum.kube.tests.kubernetes.openapi import published
from ansible_collections.quorum.kube.tests.kubernetes.shrinking import smallest

SHOWN = 5


@pytest.fixture(scope="module")
def gates(kubernetes_version: str) -> FeatureGates:
    return parse_feature_gates(kubernetes_version, None)


@pytest.fixture(scope="module")
def validator(gates: FeatureGates) -> Validator:
    return Validator(gates)


def report(client: Client, validator: Validator, differing: list[tuple[str, dict[str, Any]]]) -> str:
    """Return the first differences, each with the smallest manifest that shows it."""
    lines = []
    for origin, manifest in differing[:SHOWN]:
        small = smallest(manifest, lambda each: bool(validity_difference(client, validator, each)))
        lines += [f"{origin}: {json.dumps(small, ensure_ascii=False)}", validity_difference(client, validator, small)]
    return "\n".join(lines)


def assert_agreement(
    client: Client, validator: Validator, make: Callable[[int], dict[str, Any]], first: int, count: int
) -> None:
    """Compare `count` objects with consecutive seeds."""
    statuses: Counter[int] = Counter()
    differing = []
    for seed in range(first, first + count):
        manifest = make(seed)
        response = client.create(manifest, dry_run=True)
        statuses[response.status] += 1
        if compare(response, validator, manifest):
            differing.append((f"seed {seed}", manifest))
    totals.count(totals.VALIDITY, count, len(differing))
    print(f"seeds {first} to {first + count - 1}, responses by status: {dict(statuses)}, differences: {len(differing)}")

    assert not differing, f"{len(differing)} of {count} differ\n{report(client, validator, differing)}"


def generated(kind: str, strange: int = 0, served: Optional[Fields] = None) -> Callable[[int], dict[str, Any]]:
    def make(seed: int) -> dict[str, Any]:
        draw = Generator(seed, served=served)
        manifest: dict[str, Any] = getattr(draw, kind)()
        if strange:
            draw.strange_fields(manifest, manifest["kind"], 1 + seed % strange)
        return manifest

    return make


def test_generated_pods(client: Client, validator: Validator, seed: int, count: int) -> None:
    assert_agreement(client, validator, generated("pod"), seed, count)


def test_generated_workloads(client: Client, validator: Validator, seed: int, count: int) -> None:
    assert_agreement(client, validator, generated("workload"), seed, count // 3)


def test_generated_nodes(client: Client, validator: Validator, seed: int, count: int) -> None:
    assert_agreement(client, validator, generated("node"), seed, count // 6)


@pytest.mark.parametrize("kind", ["pod", "workload", "node"])
def test_any_field_of_the_api(client: Client, validator: Validator, seed: int, count: int, kind: str) -> None:
    """Omit the fields that this Kubernetes version does not have yet: it ignores them."""
    assert_agreement(client, validator, generated(kind, strange=6, served=published(client)), seed, count // 4)


def test_real_manifests(client: Client, validator: Validator) -> None:
    """Skip objects with a removed API version: the server has no endpoint for them."""
    differing, statuses, skipped = [], Counter(), 0
    for document in corpus.documents(KINDS):
        manifest = corpus.in_default_namespace(document.value)
        if manifest.get("kind") not in RESOURCES.get(str(manifest.get("apiVersion")), {}):
            skipped += 1
            continue
        response = client.create(manifest, dry_run=True)
        statuses[response.status] += 1
        if compare(response, validator, manifest):
            differing.append((f"{document.file} document {document.document}", manifest))
    totals.count(totals.VALIDITY, sum(statuses.values()), len(differing))
    print(f"responses by status: {dict(statuses)}, of versions not served: {skipped}, differences: {len(differing)}")

    assert sum(statuses.values()) > 0
    assert not differing, report(client, validator, differing)
