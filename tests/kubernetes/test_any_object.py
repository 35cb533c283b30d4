# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the errors for generated objects that affect pods with those of the real kube-apiserver."""

from __future__ import annotations

import json
from collections import Counter
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects.any_object import validate_any_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.options import ValidationOptions
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import SchemaCache
from ansible_collections.quorum.kube.tests.kubernetes import totals
from ansible_collections.quorum.kube.tests.kubernetes.client import Client
from ansible_collections.quorum.kube.tests.kubernetes.comparison import server_lines
from ansible_collections.quorum.kube.tests.kubernetes.related_objects import RelatedObjects
from ansible_collections.quorum.kube.tests.kubernetes.shrinking import smallest


def gate_lines(kubernetes_version: str, value: dict[str, Any]) -> list[str]:
    options = ValidationOptions(parse_feature_gates(kubernetes_version, None))
    return [error.text for error in validate_any_object(options, SchemaCache(), value, lambda _version, _kind: True)]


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
        if kind != "service":  # test_mutations.py covers the fields that depend on allocation
            draw.strange_fields(drawn[-1], drawn[-1]["kind"], number % 3)
    differing = [value for value in drawn if difference(value)]
    totals.count(totals.VALIDITY, len(drawn), len(differing))

    small = [smallest(value, lambda each: bool(difference(each))) for value in differing[:5]]
    assert not small, "\n".join(f"{json.dumps(value)}: {difference(value)}" for value in small)
