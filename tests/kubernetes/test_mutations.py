# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the gate with the real kube-apiserver on manifests of all built-in kinds, changed at random."""

from __future__ import annotations

import json
import random
import re
from collections import Counter
from typing import Any, NamedTuple

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.scopes import CLUSTER_SCOPED
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates, parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.field import ErrorList
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects.served_apis import is_built_in
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects.strategies import strategy_of
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import fields_of, unknown_fields
from ansible_collections.quorum.kube.tests.kubernetes import corpus, totals
from ansible_collections.quorum.kube.tests.kubernetes.client import Client, Response
from ansible_collections.quorum.kube.tests.kubernetes.comparison import (
    line_difference,
    server_lines,
    without_undropped_users,
)
from ansible_collections.quorum.kube.tests.kubernetes.discovery import Discovery
from ansible_collections.quorum.kube.tests.kubernetes.mutations import Mutator, seeds
from ansible_collections.quorum.kube.tests.kubernetes.openapi import kind_of
from ansible_collections.quorum.kube.tests.kubernetes.shrinking import smallest
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.validation.table_cases import errors_of

Manifest = dict[str, Any]
# Only the components of a cluster create these kinds.
NOT_IN_RELEASES = {
    "Binding",
    "ControllerRevision",
    "Event",
    "PodCertificateRequest",
    "ResourceSlice",
    "VolumeAttachment",
}
_UNKNOWN_FIELD = re.compile(r'299 - "unknown field \\"(.*)\\""')
_ALLOCATED_PORT = re.compile(r"nodePort: Duplicate value: (\d+)")


class Outcome(NamedTuple):
    verdict: str
    difference: str = ""


@pytest.fixture(scope="module")
def gates(kubernetes_version: str) -> FeatureGates:
    return parse_feature_gates(kubernetes_version, None)


def key_of(manifest: Manifest) -> tuple[str, str]:
    return str(manifest.get("apiVersion")), manifest["kind"]


def schema_of(manifest: Manifest) -> str:
    strategy = strategy_of(manifest)
    return strategy.schema if strategy else manifest["kind"]


def outcome(discovery: Discovery, gates: FeatureGates, manifest: Manifest) -> Outcome:
    """Compare the errors, their order, and the unknown fields. For wrong types, only the verdict is the same."""
    response, errors = discovery.dry_run(manifest), errors_of(manifest, gates)
    if response.status == 400 or not errors.readable:
        agree = response.status == 400 and not errors.readable
        return Outcome("wrong type", "" if agree else f"server: {response.message}\ngate: {errors}")
    if response.status not in (201, 409, 422):  # 409: valid, but it exists
        return Outcome(f"not validated by the server ({response.status})")
    actual, predicted = comparable(response, manifest, gates), [error.text for error in errors]
    skipped = tuple(each.field for each in errors.skipped)
    named = [line for line in actual if line.startswith(skipped) and line not in predicted]
    if manifest["kind"] == "Service" and (named or any("valid range" in line for line in predicted)):
        return Outcome("depends on allocation")  # its errors hide all others, and a dry run ignores the port range
    unknown = [match[1] for match in map(_UNKNOWN_FIELD.fullmatch, response.warnings) if match]
    paths = unknown_fields(manifest, schema_of(manifest), minor=gates.version.minor)
    difference = line_difference(predicted, [line for line in actual if line not in named])
    verdict = "invalid" if errors else "invalid in a field named as not validated" if named else "valid"
    return Outcome(verdict, difference or line_difference(sorted(paths), sorted(unknown)))


def comparable(response: Response, manifest: Manifest, gates: FeatureGates) -> list[str]:
    """Return the server's errors without the differences that differences.md lists."""
    lines, metadata = server_lines(response), manifest.get("metadata") or {}
    if lines and metadata.get("generateName") and not metadata.get("name") and manifest["kind"] != "IPAddress":
        lines = [line.replace(response.body["details"]["name"][-5:], "xxxxx") for line in lines]
    lines = [
        line
        for line in lines
        if not (port := _ALLOCATED_PORT.search(line)) or f'"nodePort": {port[1]}' in json.dumps(manifest)
    ]
    lines = without_undropped_users(lines, gates)
    if gates.has("values in errors are JSON"):
        return lines
    predicted = errors_of(manifest, gates)
    return [with_predicted_value(line, predicted) for line in lines]


def with_predicted_value(line: str, predicted: ErrorList) -> str:
    """Replace a line with the predicted one that differs only in the notation of its value, and remove that one."""
    for error in sorted(predicted, key=lambda error: error.text != line):
        if line.startswith(f"{error.field}: {error.type}") and (
            line.endswith(error.message) or error.type == "Too long"
        ):
            predicted.remove(error)
            return error.text
    return line


def originals(discovery: Discovery) -> list[list[list[Manifest]]]:
    """Return, for each kind, its seeds and its objects in the corpus, if there are any."""
    own = [each for each in seeds() if key_of(each) in discovery.resources]
    documents = corpus.documents(frozenset(each["kind"] for each in own)) if corpus.CORPUS.is_dir() else []
    real = [corpus.in_default_namespace(document.value) for document in documents]
    return [
        [found for source in (own, real) if (found := [each for each in source if key_of(each) == key])]
        for key in dict.fromkeys(map(key_of, own))
    ]


def mutant(discovery: Discovery, by_kind: list[list[list[Manifest]]], seed: int) -> Manifest:
    source = random.Random(seed)
    return Mutator(discovery, source).mutated(source.choice(source.choice(by_kind[seed % len(by_kind)])))


def test_every_served_kind_is_known_and_has_a_seed(discovery: Discovery, gates: FeatureGates) -> None:
    seeded = {each["kind"] for each in seeds()} | {"CustomResourceDefinition"}  # CRDs have their own comparison
    for (version, kind), resource in discovery.resources.items():
        assert is_built_in(version, kind, gates)
        if not kind.endswith("Review"):
            assert kind in seeded | NOT_IN_RELEASES
            assert ("{namespace}" not in resource.path) == (kind in CLUSTER_SCOPED), kind


def test_the_seeds_are_valid(discovery: Discovery, gates: FeatureGates) -> None:
    for manifest in seeds():
        assert (key_of(manifest) in discovery.resources) == is_built_in(*key_of(manifest), gates)
        if key_of(manifest) in discovery.resources:
            assert Outcome("valid") == outcome(discovery, gates, manifest), manifest


def test_the_schema_has_the_fields_of_this_version(discovery: Discovery, gates: FeatureGates) -> None:
    """Struct names can differ, so follow both schemas from each kind. test_schema.py covers workloads."""
    served = [each for each in seeds() if key_of(each) in discovery.resources and strategy_of(each)]
    waiting = [(schema_of(each), discovery.resources[key_of(each)].schema) for each in served]
    while waiting:
        code, schema = waiting.pop()
        if code[0] in "[{":
            waiting.append((code[1:], schema["items" if code[0] == "[" else "additionalProperties"]))
        elif code.islower():
            assert kind_of(schema, discovery.types) == code
        else:
            published, fields = discovery.resolve(schema)["properties"], fields_of(code)
            later = unknown_fields(dict.fromkeys(fields), code, minor=gates.version.minor)
            assert set(published) == set(fields) - set(later), code
            waiting += [(fields[name], field) for name, field in published.items() if name != "status"]


def test_an_impossible_node_port(client: Client, gates: FeatureGates) -> None:
    """A dry run does not check the range."""
    spec = {"type": "NodePort", "ports": [{"port": 80, "nodePort": 70000}]}
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "impossible"}, "spec": spec}

    assert server_lines(client.create(service)) == [errors_of(service, gates)[0].text]


@pytest.mark.parametrize("scheme", ["https", "HTTPS", "ftp"])
@pytest.mark.parametrize("host", ["a:1", "a:", "a:b", "a:b:1", "a:1:b", "::1", "[::1]:1", "[::1]:a"])
def test_the_port_of_a_webhook(discovery: Discovery, gates: FeatureGates, scheme: str, host: str) -> None:
    seed = next(each for each in seeds() if each["kind"] == "MutatingWebhookConfiguration")
    manifest = {**seed, "webhooks": [{**seed["webhooks"][0], "clientConfig": {"url": f"{scheme}://{host}"}}]}

    assert "" == outcome(discovery, gates, manifest).difference


def test_real_objects(discovery: Discovery, gates: FeatureGates) -> None:
    """test_validity.py covers real workloads."""
    documents = corpus.documents(frozenset(each["kind"] for each in seeds() if strategy_of(each)))
    served = [
        corpus.in_default_namespace(each.value) for each in documents if key_of(each.value) in discovery.resources
    ]
    differences = [found for each in served if (found := outcome(discovery, gates, each).difference)]
    totals.count(totals.VALIDITY, len(served), len(differences))

    assert served
    assert [] == differences


def test_mutated_manifests(discovery: Discovery, gates: FeatureGates, seed: int, count: int) -> None:
    by_kind, verdicts, differing = originals(discovery), Counter[str](), {}
    for number in range(seed, seed + count):
        manifest = mutant(discovery, by_kind, number)
        verdict, difference = outcome(discovery, gates, manifest)
        verdicts[verdict] += 1
        if difference:
            differing[number] = manifest
    totals.count(totals.MUTATIONS, count, len(differing))
    print(f"seeds {seed} to {seed + count - 1}, {len(by_kind)} kinds: {dict(verdicts)}")
    report = []
    for number, manifest in list(differing.items())[:5]:
        small = smallest(manifest, lambda each: bool(outcome(discovery, gates, each).difference))
        report += [f"seed {number}: {json.dumps(small)}", outcome(discovery, gates, small).difference]

    assert not differing, "\n".join(report)
    assert verdicts["valid"] + verdicts["invalid"] >= count // 2
