# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gate predicts the QoS class and the defaults that the real kube-apiserver stores."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterable
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.quantity import parse_quantity
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates, parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import WORKLOADS
from ansible_collections.quorum.kube.plugins.module_utils._kube.resources.defaulting import default_pod_spec
from ansible_collections.quorum.kube.plugins.module_utils._kube.resources.qos import qos_class
from ansible_collections.quorum.kube.tests.kubernetes import corpus, totals
from ansible_collections.quorum.kube.tests.kubernetes.client import Client
from ansible_collections.quorum.kube.tests.kubernetes.generators import Generator
from ansible_collections.quorum.kube.tests.kubernetes.shrinking import smallest

ROLES = ("initContainers", "containers")


@pytest.fixture(scope="module")
def gates(kubernetes_version: str) -> FeatureGates:
    return parse_feature_gates(kubernetes_version, None)


def amounts(resources: Any) -> dict[str, dict[str, str]]:
    """Return the requests and limits as canonical quantities."""
    lists = resources or {}
    return {
        kind: {name: parse_quantity(value).canonical() for name, value in sorted(lists[kind].items())}
        for kind in ("requests", "limits")
        if lists.get(kind)
    }


def compared_fields(spec: Any, qos: str) -> dict[str, Any]:
    """Return the fields of a stored pod that the tests compare."""
    return {
        "class": qos,
        "pod level": amounts(spec.get("resources")),
        "resources": {role: [amounts(each.get("resources")) for each in spec.get(role) or ()] for role in ROLES},
        "ports": {
            role: [
                (port.get("containerPort"), port.get("hostPort") or 0, port.get("protocol"))
                for each in spec.get(role) or ()
                for port in each.get("ports") or ()
            ]
            for role in ROLES
        },
        "scalars": {name: spec.get(name) for name in ("restartPolicy", "schedulerName", "dnsPolicy")},
    }


def difference(client: Client, gates: FeatureGates, pod: dict[str, Any]) -> str:
    """Describe how the stored pod differs from the prediction. Empty if they agree or the server rejects the pod."""
    response = client.create(pod, dry_run=True)
    if not response.accepted:
        return ""
    stored = compared_fields(response.body["spec"], response.body["status"]["qosClass"])
    spec = default_pod_spec(pod["spec"], gates)
    predicted = compared_fields(spec, qos_class(spec, gates))
    return "".join(
        f"{name}: stored {stored[name]}, computed {predicted[name]}\n"
        for name in predicted
        if predicted[name] != stored[name]
    )


def assert_no_differences(client: Client, gates: FeatureGates, pods: Iterable[tuple[str, dict[str, Any]]]) -> None:
    total, differing = 0, []
    for origin, pod in pods:
        total += 1
        if difference(client, gates, pod):
            differing.append((origin, pod))
    print(f"pods: {total}, differences: {len(differing)}")
    totals.count(totals.CLASSES, total, len(differing))
    lines = []
    for origin, pod in differing[:5]:
        small = smallest(pod, lambda each: bool(difference(client, gates, each)))
        lines.append(f"{origin}: {json.dumps(small)}\n{difference(client, gates, small)}")

    assert total > 0
    assert not differing, "\n".join(lines)


def test_generated_pods(client: Client, gates: FeatureGates, seed: int, count: int) -> None:
    """Use valid pods with all kinds of resources, including pod-level resources and sidecars."""
    print(f"seeds {seed} to {seed + count - 1}")
    draws = ((number, Generator(number, error_rate=0.0)) for number in range(seed, seed + count))
    assert_no_differences(client, gates, ((f"seed {number}", simple_pod(draw)) for number, draw in draws))


def simple_pod(draw: Generator) -> dict[str, Any]:
    """Generate a pod with only resources and ports, so that the server rarely rejects it."""
    complete = {"limits": {"cpu": draw.one(("1", "500m")), "memory": draw.one(("64Mi", "1G"))}}
    style = draw.one((draw.fitting_resources, draw.fitting_resources, draw.resources, dict, lambda: complete))
    containers = {role: draw.containers(role, (), role == "containers") for role in ROLES}
    for listed in containers.values():
        for each in listed:
            for name in set(each) - {"name", "image", "resources", "ports", "restartPolicy"}:
                del each[name]
            each["resources"] = style()
    spec: dict[str, Any] = {role: listed for role, listed in containers.items() if listed}
    draw.maybe(spec, "resources", 0.3, lambda: draw.resources(pod_level=True))
    draw.maybe(spec, "hostNetwork", 0.1, lambda: True)
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "generated"}, "spec": spec}


def test_real_manifests(client: Client, gates: FeatureGates) -> None:
    pods = [
        (f"{document.file} document {document.document}", pod)
        for document in corpus.documents(frozenset(WORKLOADS))
        for pod in corpus.pods(document.value)
        if isinstance(pod["spec"], dict)
    ]
    assert_no_differences(client, gates, pods)


def test_every_class_is_among_the_generated(client: Client, gates: FeatureGates, seed: int, count: int) -> None:
    """Check that the comparison is meaningful: all classes occur, and most pods are accepted."""
    classes: Counter[str] = Counter()
    for number in range(seed, seed + min(count, 300)):
        response = client.create(simple_pod(Generator(number, error_rate=0.0)), dry_run=True)
        classes[response.body["status"]["qosClass"] if response.accepted else "rejected"] += 1
    print(dict(classes))

    assert {"Guaranteed", "Burstable", "BestEffort"} <= set(classes)
    assert classes["rejected"] < sum(classes.values()) / 2
