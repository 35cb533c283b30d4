# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Properties of validation, tested on generated objects."""

from __future__ import annotations

import copy
from collections import Counter
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Document
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.validity import ValidityChecker
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import unknown_fields
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.validator import Validator
from ansible_collections.quorum.kube.tests.kubernetes.generators import Generator

GATES = parse_feature_gates(None, None)
VALIDATOR = Validator(GATES)
OBJECTS = 200


def generated(kind: str) -> list[dict[str, Any]]:
    return [getattr(Generator(seed, error_rate=0.2), kind)() for seed in range(OBJECTS)]


def texts(value: dict[str, Any]) -> list[str]:
    return [error.text for error in VALIDATOR.validate(value)]


def reordered(value: Any) -> Any:
    """Return the object with the keys of every mapping reversed."""
    if isinstance(value, dict):
        return {key: reordered(item) for key, item in reversed(value.items())}
    return [reordered(item) for item in value] if isinstance(value, list) else value


KINDS = ["pod", "workload", "node"]


@pytest.mark.parametrize("kind", KINDS)
def test_validation_does_not_change_the_object(kind: str) -> None:
    report = ValidityChecker(GATES, {}, "default")
    for value in generated(kind):
        before = copy.deepcopy(value)
        report.check([Document(value, "", 1, None)])[0].as_dict()

        assert before == value


@pytest.mark.parametrize("kind", KINDS)
def test_the_order_of_keys_does_not_matter(kind: str) -> None:
    for value in generated(kind):
        assert Counter(texts(value)) == Counter(texts(reordered(value)))


@pytest.mark.parametrize("kind", KINDS)
def test_a_validator_keeps_no_state(kind: str) -> None:
    values = generated(kind)
    alone = [[error.text for error in Validator(GATES).validate(value)] for value in values[:20]]

    assert alone == [texts(value) for value in values[:20]]


@pytest.mark.parametrize("kind", KINDS)
def test_no_error_is_reported_twice(kind: str) -> None:
    for value in generated(kind):
        found = texts(value)

        assert len(found) == len(set(found))


def test_null_equals_absent() -> None:
    for value in generated("pod"):
        for name in ("affinity", "tolerations", "topologySpreadConstraints", "volumes", "securityContext"):
            without = copy.deepcopy(value)
            without["spec"].pop(name, None)

            assert texts(without) == texts({**without, "spec": {**without["spec"], name: None}})


def test_a_valid_pod_is_a_valid_template() -> None:
    """A template has no rule for these fields that a pod lacks."""
    for seed in range(OBJECTS):
        spec = Generator(seed, error_rate=0.0).pod()["spec"]
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"}, "spec": spec}
        template = {"apiVersion": "v1", "kind": "PodTemplate", "metadata": {"name": "t"}, "template": {"spec": spec}}
        if not texts(pod):
            assert [] == texts(template)


@pytest.mark.parametrize(("generation", "readable"), [("7", True), ("", False), ("a", False), (str(2**63), False)])
def test_the_template_generation_of_a_daemon_set_is_an_integer(generation: str, readable: bool) -> None:
    metadata = {"name": "a", "annotations": {"deprecated.daemonset.template.generation": generation}}

    assert readable == VALIDATOR.validate({"apiVersion": "apps/v1", "kind": "DaemonSet", "metadata": metadata}).readable


def test_a_struct_without_fields_has_only_unknown_fields() -> None:
    job = {"apiVersion": "batch/v1", "kind": "Job", "spec": {"scheduling": {"disruptionMode": {"all": {"a": 1}}}}}

    assert ["spec.scheduling.disruptionMode.all.a"] == unknown_fields(job, "Job")


def test_a_label_without_a_value_is_shown_as_empty() -> None:
    spec = {"selector": {"matchLabels": {"app": "a"}}, "template": {"metadata": {"labels": {"app": None}}}}
    errors = texts({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "a"}, "spec": spec})

    assert errors[0].startswith('spec.template.metadata.labels: Invalid value: {"app":""}')


@pytest.mark.parametrize("kind", ["CronJob", "Job"])
def test_a_generated_name_must_leave_room_for_the_suffixes_of_a_job(kind):
    pod_spec = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "b"}]}
    job = {"completionMode": "Indexed", "completions": 2, "template": {"spec": pod_spec}}
    spec = job if kind == "Job" else {"schedule": "@daily", "jobTemplate": {"spec": job}}
    value = {"apiVersion": "batch/v1", "kind": kind, "metadata": {"generateName": "a" * 58}, "spec": spec}

    errors = VALIDATOR.validate(value)

    assert [("metadata.name", "a" * 58 + "xxxxx")] == [(error.field, error.value) for error in errors]


def test_a_job_with_indexes_may_have_a_generated_name():
    pod_spec = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "b"}]}
    spec = {"completionMode": "Indexed", "completions": 2, "template": {"spec": pod_spec}}
    value = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"generateName": "a-"}, "spec": spec}

    assert [] == VALIDATOR.validate(value)
