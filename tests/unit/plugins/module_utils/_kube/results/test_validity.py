# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The complete result of affinity_info for an object."""

from __future__ import annotations

from typing import Any

from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Document
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.template_paths import parse_template_paths
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.validity import ValidityChecker

GATES = parse_feature_gates("1.37", None)
WORKERS = {"spec": {"containers": [{"name": "A", "image": "b"}]}}


def check(value: dict[str, Any], paths: dict[str, str] | None = None) -> dict[str, Any]:
    return (
        ValidityChecker(GATES, parse_template_paths(paths), "other")
        .check([Document(value, "m.yml", 2, 17)])[0]
        .as_dict()
    )


def test_an_object_with_one_error() -> None:
    spec = {"containers": [{"name": "a", "image": "b"}], "tolerations": [{"key": "a", "operator": "Equals"}]}
    line = 'spec.tolerations[0].operator: Unsupported value: "Equals": supported values: "Equal", "Exists"'

    assert {
        "kind": "Pod",
        "api_version": "v1",
        "namespace": "other",
        "name": "p",
        "source": {"file": "m.yml", "document": 2, "line": 17},
        "valid": False,
        "errors": [
            {
                "field": "spec.tolerations[0].operator",
                "type": "Unsupported value",
                "value": "Equals",
                "message": 'supported values: "Equal", "Exists"',
                "text": line,
            }
        ],
        "warnings": [],
        "message": f'Pod "p" is invalid: {line}',
    } == check({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": spec})


def test_several_errors_form_one_message() -> None:
    value = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "r"}, "spec": {"replicas": -1}}

    assert (
        'ReplicaSet.apps "r" is invalid: [spec.replicas: Invalid value: -1: must be greater than or equal to 0, '
        "spec.selector: Required value, spec.template.metadata.labels: Invalid value: null: `selector` does not match "
        "template `labels`, spec.template.spec.containers: Required value]"
    ) == check(value)["message"]


def test_the_templates_of_a_custom_resource_are_validated_at_their_paths() -> None:
    value = {"apiVersion": "example.com/v1", "kind": "Train", "spec": {"workers": [{"template": WORKERS}]}}
    result = check(value, {"Train": "spec.workers[*].template"})

    fields = ["metadata.name", "spec.workers[0].template.spec.containers[0].name"]
    assert fields == [error["field"] for error in result["errors"]]


def test_an_accepted_node_has_no_namespace() -> None:
    result = check({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n"}})

    assert (True, "", "", []) == (result["valid"], result["namespace"], result["message"], result["warnings"])


def test_labels_without_an_object() -> None:
    result = (
        ValidityChecker(GATES, {}, "default")
        .validate_labels(Document({"kind": "Labels", "labels": {"a/b": "c d", "x": 1}}, "labels", 1, None))
        .as_dict()
    )

    assert ["labels[x]: Invalid value: 1: must be a string"] == [error["text"] for error in result["errors"]]
    assert (
        []
        == ValidityChecker(GATES, {}, "default")
        .validate_labels(Document({"kind": "Labels", "labels": {"example.com/rack": "r1"}}, "labels", 1, None))
        .as_dict()["errors"]
    )


def test_a_patch_gets_the_warnings_of_an_object() -> None:
    key = "beta.kubernetes.io/os"
    terms = {"nodeSelectorTerms": [{"matchExpressions": [{"key": key, "operator": "DoesNotExist"}]}]}
    spec = {
        "nodeSelector": {key: "linux"},
        "affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": terms}},
        "topologySpreadConstraints": [{"topologyKey": "zone", "labelSelector": {"matchLabels": {"app": "other"}}}],
    }

    warnings = check({"apiVersion": "v1", "kind": "Pod", "$patch": "merge", "spec": spec})["warnings"]

    assert {"contradiction", "deprecated-label", "spread-misses-itself"} <= {each["type"] for each in warnings}
