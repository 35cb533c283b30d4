# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the errors for kinds without pods with those of the real kube-apiserver."""

from __future__ import annotations

import json
from collections import Counter
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects.any_object import validate_any_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.options import ValidationOptions
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import SchemaCache
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.validator import KINDS
from ansible_collections.quorum.kube.tests.kubernetes import corpus, totals
from ansible_collections.quorum.kube.tests.kubernetes.client import RESOURCES, Client
from ansible_collections.quorum.kube.tests.kubernetes.comparison import server_lines
from ansible_collections.quorum.kube.tests.kubernetes.related_objects import RelatedObjects
from ansible_collections.quorum.kube.tests.kubernetes.shrinking import smallest

METADATA: dict[str, dict[str, Any]] = {
    "a capital": {"name": "A"},
    "a dot": {"name": "a.b"},
    "a colon": {"name": "a:b"},
    "a long name": {"name": "a" * 254},
    "labels and annotations": {"name": "a", "labels": {"-a": "b c"}, "annotations": {"a b": "x"}},
}


def gate_lines(kubernetes_version: str, value: dict[str, Any]) -> list[str]:
    options = ValidationOptions(parse_feature_gates(kubernetes_version, None))
    return [error.text for error in validate_any_object(options, SchemaCache(), value, lambda _version, _kind: True)]


@pytest.mark.parametrize("fault", METADATA)
@pytest.mark.parametrize(
    ("version", "kind"), [(version, kind) for version, kinds in RESOURCES.items() for kind in kinds]
)
def test_the_metadata_of_any_object(
    client: Client, kubernetes_version: str, version: str, kind: str, fault: str
) -> None:
    value = {"apiVersion": version, "kind": kind, "metadata": METADATA[fault]}

    assert set() == set(gate_lines(kubernetes_version, value)).difference(
        server_lines(client.create(value, dry_run=True))
    )


@pytest.mark.parametrize("kind", RelatedObjects.KINDS)
def test_objects_that_affect_pods(client: Client, kubernetes_version: str, kind: str, seed: int, count: int) -> None:
    """For a wrong type, the server's message differs."""

    def difference(value: dict[str, Any]) -> str:
        response, predicted = client.create(value, dry_run=True), gate_lines(kubernetes_version, value)
        if response.status == 400:
            return "" if predicted else response.message
        actual = Counter(server_lines(response))
        return (
            ""
            if Counter(predicted) == actual
            else json.dumps({"server": sorted(actual), "gate": sorted(predicted)}, indent=2)
        )

    drawn = []
    for number in range(count // 5):
        draw = RelatedObjects(seed + number)
        drawn.append(getattr(draw, kind)())
        if kind != "service":  # the gate validates only part of a Service
            draw.strange_fields(drawn[-1], drawn[-1]["kind"], number % 3)
    differing = [value for value in drawn if difference(value)]
    totals.count(totals.VALIDITY, len(drawn), len(differing))

    small = [smallest(value, lambda each: bool(difference(each))) for value in differing[:5]]
    assert not small, "\n".join(f"{json.dumps(value)}: {difference(value)}" for value in small)


def test_real_objects(client: Client, kubernetes_version: str) -> None:
    """The gate's errors are a subset of the server's."""
    kinds = {kind for served in RESOURCES.values() for kind in served} - KINDS
    compared, differing = 0, []
    for document in corpus.documents(kinds):
        value = corpus.in_default_namespace(document.value)
        if value["kind"] not in RESOURCES.get(str(value.get("apiVersion")), {}):
            continue
        extra = set(gate_lines(kubernetes_version, value)).difference(server_lines(client.create(value, dry_run=True)))
        compared += 1
        differing += [f"{document.file} document {document.document}: {line}" for line in extra]
    totals.count(totals.VALIDITY, compared, len(differing))

    assert compared
    assert not differing
