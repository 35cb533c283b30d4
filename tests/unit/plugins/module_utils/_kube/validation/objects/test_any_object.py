# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validation of objects of any kind, and removed API versions."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.names import (
    dns1123_subdomain_errors,
    label_key_errors,
    label_value_errors,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import (
    default_feature_gates,
    parse_feature_gates,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects.any_object import validate_any_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.objects.removed_apis import REMOVED_APIS
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.options import ValidationOptions
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import SchemaCache

NEWEST = default_feature_gates()
NAMELESS = "metadata.name: Required value: name or generateName is required"


def texts(value: dict[str, Any], kubernetes_version: str = "1.37", served: bool = False) -> list[str]:
    errors = validate_any_object(
        ValidationOptions(parse_feature_gates(kubernetes_version, None)),
        SchemaCache(),
        value,
        lambda _version, _kind: served,
    )
    return [error.text for error in errors]


def manifest(version: str, kind: str, **more: Any) -> dict[str, Any]:
    return {"apiVersion": version, "kind": kind, "metadata": {"name": "a"}, **more}


def budget(selector: Any) -> dict[str, Any]:
    return manifest("policy/v1", "PodDisruptionBudget", spec={"minAvailable": 1, "selector": selector})


def removal_errors(version: str, kind: str, since: str) -> list[str]:
    return [f'apiVersion: Invalid value: "{version}": no matches for kind "{kind}" in version "{version}" ({since})']


CASES = {
    "a name": ([], manifest("networking.k8s.io/v1", "NetworkPolicy")),
    "a generated name": ([], manifest("v1", "ConfigMap", metadata={"generateName": "a-"})),
    "no metadata": ([NAMELESS], {"apiVersion": "v1", "kind": "ConfigMap"}),
    "metadata that is null": ([NAMELESS], manifest("v1", "ConfigMap", metadata=None)),
    "an empty name": ([NAMELESS], manifest("example.org/v1", "Train", metadata={"name": "", "generateName": ""})),
    "metadata that is a list": (
        ['metadata: Invalid value: ["a"]: must be a mapping'],
        manifest("v1", "Namespace", metadata=["a"]),
    ),
    "metadata that is a string": (
        ['metadata: Invalid value: "a": must be a mapping'],
        manifest("example.org/v1", "Train", metadata="a"),
    ),
    "a name that is a number": (
        ["metadata.name: Invalid value: 5: must be a string"],
        manifest("v1", "Service", metadata={"name": 5}),
    ),
    "labels that are invalid": (
        ["metadata.labels[a]: Invalid value: true: must be a string"],
        manifest("v1", "ConfigMap", metadata={"name": "a", "labels": {"a": True}}),
    ),
    "a name with capitals": (
        [f'metadata.name: Invalid value: "UPPER": {reason}' for reason in dns1123_subdomain_errors("UPPER")],
        manifest("v1", "ConfigMap", metadata={"name": "UPPER"}),
    ),
    "a namespace with a dot": (
        ['metadata.name: Invalid value: "a.b": must not contain dots'],
        manifest("v1", "Namespace", metadata={"name": "a.b"}),
    ),
    "an account with a dot": ([], manifest("v1", "ServiceAccount", metadata={"name": "a.b"})),
    "a role with a colon": ([], manifest("rbac.authorization.k8s.io/v1", "Role", metadata={"name": "system:Node"})),
    "keys and values that are invalid": (
        [
            f'metadata.labels: Invalid value: "bad key!": {label_key_errors("bad key!", NEWEST)[0]}',
            f'metadata.labels: Invalid value: "b c": {label_value_errors("b c", NEWEST)[0]}',
            f'metadata.annotations: Invalid value: "a/b/c": {label_key_errors("a/b/c", NEWEST)[0]}',
        ],
        manifest(
            "example.org/v1",
            "Train",
            metadata={"name": "a", "labels": {"bad key!": "", "a": "b c"}, "annotations": {"a/b/c": "d e"}},
        ),
    ),
    "a list": ([], {"apiVersion": "example.org/v1", "kind": "TrainList"}),
    "a review has no name": ([], {"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview"}),
    "a limit range of wrong types": (
        ["spec.limits: Invalid value: 5: must be a list"],
        manifest("v1", "LimitRange", spec={"limits": 5}),
    ),
    "a runtime class of wrong types": (
        ["overhead.podFixed: Invalid value: [1]: must be a mapping"],
        manifest("node.k8s.io/v1", "RuntimeClass", handler="a", overhead={"podFixed": [1]}),
    ),
    "a priority class of wrong types": (
        ['value: Invalid value: "high": must be an integer of 32 bits'],
        manifest("scheduling.k8s.io/v1", "PriorityClass", value="high"),
    ),
    "a kind of the same name in another group": ([], manifest("example.org/v1", "LimitRange", spec={"limits": 5})),
    "a selector": ([], budget({"matchLabels": {"a": "b"}})),
    "no selector": ([], budget(None)),
    "a selector that is a string": (
        ['spec.selector: Invalid value: "x": must be a mapping'],
        budget("x"),
    ),
    "a key that is a list": (
        ['spec.selector.matchExpressions[0].key: Invalid value: ["a"]: must be a string'],
        budget({"matchExpressions": [{"key": ["a"]}]}),
    ),
    "an operator that is invalid": (
        ['spec.selector.matchExpressions[0].operator: Invalid value: "Has": not a valid selector operator'],
        budget({"matchExpressions": [{"key": "a", "operator": "Has"}]}),
    ),
}


@pytest.mark.parametrize(("expected", "value"), CASES.values(), ids=CASES)
def test_an_object_of_any_kind(expected: list[str], value: dict[str, Any]) -> None:
    assert expected == texts(value)


PSP = "gone since 1.25: use the labels of Pod Security admission on namespaces"
REQUIRED_FIELDS: dict[str, dict[str, Any]] = {
    "FlowSchema": {"spec": {"priorityLevelConfiguration": {"name": "a"}}},
    "Ingress": {"spec": {"rules": [{"host": "a"}]}},
    "VolumeAttributesClass": {"driverName": "a", "parameters": {"a": "b"}},
}
REMOVED = [
    ("policy/v1beta1", "PodDisruptionBudget", "1.37", "gone since 1.25: use policy/v1"),
    ("policy/v1beta1", "PodSecurityPolicy", "1.28", PSP),
    ("extensions/v1beta1", "Ingress", "1.28", "gone since 1.22: use networking.k8s.io/v1"),
    ("networking.k8s.io/v1beta1", "Ingress", "1.37", "gone since 1.22: use networking.k8s.io/v1"),
    ("batch/v1beta1", "CronJob", "1.37", "gone since 1.25: use batch/v1"),
    ("scheduling.k8s.io/v1alpha1", "PriorityClass", "1.28", "gone since 1.23: use scheduling.k8s.io/v1"),
    ("autoscaling/v2beta2", "HorizontalPodAutoscaler", "1.28", "gone since 1.26: use autoscaling/v2"),
    ("rbac.authorization.k8s.io/v1beta1", "Role", "1.37", "gone since 1.22: use rbac.authorization.k8s.io/v1"),
    ("flowcontrol.apiserver.k8s.io/v1beta3", "FlowSchema", "1.31", ""),
    (
        "flowcontrol.apiserver.k8s.io/v1beta3",
        "FlowSchema",
        "1.32",
        "gone since 1.32: use flowcontrol.apiserver.k8s.io/v1",
    ),
    ("storage.k8s.io/v1beta1", "VolumeAttributesClass", "1.36", ""),
    ("storage.k8s.io/v1beta1", "VolumeAttributesClass", "1.37", "gone since 1.37: use storage.k8s.io/v1"),
    ("storage.k8s.io/v1beta1", "StorageClass", "1.36", "gone since 1.22: use storage.k8s.io/v1"),
    ("networking.k8s.io/v1", "Ingress", "1.37", ""),
]


@pytest.mark.parametrize(("version", "kind", "kubernetes_version", "since"), REMOVED)
def test_a_removed_api_version(version: str, kind: str, kubernetes_version: str, since: str) -> None:
    value = manifest(version, kind, **REQUIRED_FIELDS.get(kind, {}))

    assert (removal_errors(version, kind, since) if since else []) == texts(value, kubernetes_version)
    assert [] == texts(value, kubernetes_version, served=True)


def test_no_replacement_is_removed_itself() -> None:
    replacements = {(replacement, kind) for (_version, kind), (_minor, replacement) in REMOVED_APIS.items()}

    assert set() == replacements & set(REMOVED_APIS)
