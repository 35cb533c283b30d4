# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A chart is checked as Helm installs it, and as Helm upgrades it."""

from __future__ import annotations

import tarfile
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases import programs
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import report
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import BROKEN, WEB

CHART = {"chart/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}"}
ON_UPGRADE = "{{ if .Release.IsUpgrade }}\n%s{{ end }}"
IN_UPGRADE = ["Invalid value: -1: must be greater than or equal to 0 (when Helm upgrades it)"]


def errors(kubectl_gate, files=None):
    findings = report(kubectl_gate, "-R -f .", files)["findings"]
    return [finding["message"] for finding in findings if finding["severity"] == "error"]


@pytest.mark.parametrize(
    "files",
    [
        {"chart/templates/web.yaml": ON_UPGRADE % BROKEN},
        {"chart/templates/web.md": WEB.replace("replicas: 1", "replicas: {{ ternary 1 -1 .Release.IsInstall }}")},
        {
            "chart/templates/web.yaml": WEB.replace("replicas: 1", "replicas: {{ tpl .Values.count . }}"),
            "chart/values-a.yaml": "count: '{{ ternary -1 1 .Release.IsUpgrade }}'",
        },
    ],
    ids=["an object", "a field", "a value"],
)
def test_an_error_of_an_upgrade_is_reported(kubectl_gate, files):
    assert errors(kubectl_gate, {**CHART, **files}) == IN_UPGRADE


def test_an_archived_subchart_is_upgraded_too(kubectl_gate, tmp_path):
    kubectl_gate("--chart chart", {**CHART, "chart/templates/web.yaml": ON_UPGRADE % BROKEN})
    Path("repo/charts").mkdir(parents=True)
    with tarfile.open("repo/charts/shop-1.0.0.tgz", "w:gz") as archive:
        archive.add("chart", "shop")

    code, output, _errors = kubectl_gate(
        "--chart repo", {"repo/Chart.yaml": "{apiVersion: v2, name: a, version: 1.0.0}"}
    )

    assert 1 == code
    assert "when Helm upgrades it" in output


def test_an_error_of_both_is_reported_once(kubectl_gate):
    files = {**CHART, "chart/templates/a.yaml": BROKEN, "chart/templates/b.yaml": ON_UPGRADE % WEB.replace("web", "db")}

    assert ["Invalid value: -1: must be greater than or equal to 0"] == errors(kubectl_gate, files)


@pytest.mark.parametrize("name", ["a.html", "a.sarif", "a.xml"])
def test_a_report_has_an_object_that_only_an_upgrade_creates(kubectl_gate, name):
    kubectl_gate(f"--chart chart --report {name}", {**CHART, "chart/templates/web.yaml": ON_UPGRADE % BROKEN})

    assert "when Helm upgrades it" in Path(name).read_text(encoding="utf-8")


def test_what_lookup_would_find_in_an_upgrade_is_no_error(kubectl_gate):
    image = '{{ if .Release.IsUpgrade }}{{ (lookup "v1" "Pod" "a" "a").image }}{{ else }}example.com/web:1{{ end }}'
    files = {**CHART, "chart/templates/web.yaml": WEB.replace("example.com/web:1", f"'{image}'")}

    assert 3 == kubectl_gate("--chart chart", files)[0]


def test_a_chart_that_never_asks_is_rendered_once(kubectl_gate, monkeypatch):
    run, commands = programs._run, []

    def record(command, *arguments, **options):
        commands.append(command[:2])
        return run(command, *arguments, **options)

    monkeypatch.setattr(programs, "_run", record)

    assert 0 == kubectl_gate("--chart chart", {**CHART, "chart/templates/web.yaml": WEB})[0]
    assert [["helm", "template"]] == commands
