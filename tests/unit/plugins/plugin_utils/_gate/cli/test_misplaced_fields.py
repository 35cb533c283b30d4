# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A field that is indented too far, or not far enough."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.edits import value_at, with_changes

POD = "spec.template.spec"
LABELS = {"app": "web"}
TEMPLATE = {"metadata": {"labels": LABELS}, "spec": {"containers": [{"name": "web", "image": "web:1"}]}}
SPEC = {"selector": {"matchLabels": LABELS}, "template": TEMPLATE}
WEB = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": SPEC}


@pytest.mark.parametrize(
    ("field", "fix"),
    [
        (f"{POD}.containers[0].tolerations", f"move it to {POD}.tolerations"),
        (f"{POD}.replicas", "move it to spec.replicas"),
        ("spec.affinity", f"move it to {POD}.affinity"),
        (f"{POD}.livenessProbe", f"move it to {POD}.containers[0].livenessProbe"),
        (f"{POD}.containers[0].limits", f"move it to {POD}.containers[0].resources.limits"),
        (f"{POD}.containers[0].template", "correct or remove the field"),
        (f"{POD}.color", "correct or remove the field"),
    ],
)
def test_the_fix_names_the_nearest_place_that_lacks_the_field(kubectl_gate, field, fix):
    manifest = json.dumps(with_changes(WEB, {field: "x"}))

    report = json.loads(kubectl_gate("-f web.json -o json", {"web.json": manifest})[1])

    assert [fix] == [finding["fix"] for finding in report["findings"] if finding["field"] == field]


@pytest.mark.parametrize(
    ("written", "place"),
    [
        ({"lifecycle": {"preStop": {"exec": None, "command": ["a"]}}}, "lifecycle.preStop.exec.command"),
        ({"lifecycle": {"preStop": {"command": ["a"]}}}, "lifecycle.preStop.exec.command"),
        ({"lifecycle": {"preStop": None, "command": ["a"]}}, "lifecycle.preStop.exec.command"),
        ({"livenessProbe": {"exec": {}, "command": ["a"]}}, "livenessProbe.exec.command"),
        ({"livenessProbe": {"tcpSocket": {"port": 80}, "command": ["a"]}}, "command"),
    ],
)
def test_the_command_of_a_hook_or_a_probe_does_not_replace_the_program(kubectl_gate, written, place):
    manifest = json.dumps(with_changes(WEB, {f"{POD}.containers[0].{key}": value for key, value in written.items()}))

    report = json.loads(kubectl_gate("-f web.json -o json", {"web.json": manifest})[1])

    assert [f"move it to {POD}.containers[0].{place}"] == [
        finding["fix"] for finding in report["findings"] if finding["rule"] == "trap"
    ]


def test_an_empty_status_takes_no_field(kubectl_gate):
    manifest = json.dumps({**WEB, "replicas": 2, "status": {}})

    assert "move it to spec.replicas" in kubectl_gate("-v -f web.json", {"web.json": manifest})[1]


@pytest.mark.parametrize(
    ("path", "written", "fix"),
    [
        (POD, {"nodeSelector": None, "disk": "ssd"}, f"move it to {POD}.nodeSelector[disk]"),
        (POD, {"nodeSelector": {}, "disk": "ssd"}, f"move it to {POD}.nodeSelector[disk]"),
        (POD, {"nodeSelector": None, "example.com/os": "a"}, f"move it to {POD}.nodeSelector[example.com/os]"),
        (POD, {"disk": "ssd", "nodeSelector": None}, f"move it to {POD}.nodeSelector[disk]"),
        ("metadata", {"annotations": None, "labels": None, "team": "a"}, "move it to metadata.labels[team]"),
        (POD, {"nodeSelector": None, "replicas": 2}, "move it to spec.replicas"),
        (POD, {"nodeSelector": {}, "hostname": "a", "disk": "ssd"}, "correct or remove the field"),
        (POD, {"nodeSelector": None, "disk": {"type": "ssd"}}, "correct or remove the field"),
        (POD, {"securityContext": None, "disk": "ssd"}, "correct or remove the field"),
    ],
)
def test_an_entry_beside_an_empty_mapping_belongs_into_it(kubectl_gate, path, written, fix):
    manifest = json.dumps(with_changes(WEB, {path: {**value_at(WEB, path), **written}}))

    report = json.loads(kubectl_gate("-f web.json -o json", {"web.json": manifest})[1])

    assert [fix] == [finding["fix"] for finding in report["findings"] if finding["rule"] == "trap"]
