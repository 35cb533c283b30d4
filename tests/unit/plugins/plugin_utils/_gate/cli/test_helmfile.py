# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The releases of the real helmfile, without its commands, hooks and secret backends."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.sandbox import kernel, launcher
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import report, statuses
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.servers import write
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import CHART, argo

ENVIRONMENTS = """\
environments:
  # Each has its own number of replicas.
  staging:
    values: [{count: 1, old: {enabled: false}}]
  prod:
    values: [{count: -1, old: {enabled: false}}]
---
releases:
  - {name: web, namespace: shop, chart: ./chart, values: [values.yaml.gotmpl]}
  - {name: old, chart: ./chart, condition: old.enabled}
  - {name: gone, chart: ./chart, installed: false}
"""


def one_release(**fields):
    release = {"name": "web", "chart": "./chart", "values": [{"count": 1}], **fields}
    return {**CHART, "helmfile.yaml": f"releases: {json.dumps([release])}"}


def test_each_environment_is_checked_with_its_values(kubectl_gate):
    files = {**CHART, "helmfile.yaml.gotmpl": ENVIRONMENTS, "values.yaml.gotmpl": "count: {{ .Values.count }}"}

    assert {
        "Release shop/web (helmfile.yaml.gotmpl -e prod)": "rejected",
        "Release shop/web (helmfile.yaml.gotmpl -e staging)": "accepted",
    } == statuses(kubectl_gate, "-R -f .", files)


def test_an_included_helmfile_is_checked_once_and_set_wins(kubectl_gate):
    included = """
repositories: [{name: a, url: example.com/charts, oci: true}]
releases:
  - name: web
    chart: a/shop
    version: 1.0.0
    values: [../values.yaml]
    set: [{name: count, value: -1}]
"""
    write("repo", {"helmfile.yaml": "helmfiles: [apps/a.yaml]", "apps/a.yaml": included, "values.yaml": "count: 1"})
    write("cache", CHART)

    result = report(kubectl_gate, "-R -f repo --chart-cache cache")

    assert ["rejected"] == [release["status"] for release in result["releases"]]
    assert [] == result["skipped_files"]


@pytest.mark.parametrize(
    "fields",
    [
        {"secrets": ["missing.yaml"], "values": [{"a": "b"}, "broken.yaml"]},
        {"values": [{"count": -1, "password": "ref+vault://secret/a"}]},
    ],
    ids=["secrets", "backend"],
)
def test_a_release_with_secrets_is_not_checked_but_gets_warnings(kubectl_gate, fields):
    result = report(kubectl_gate, "-R -f .", {**one_release(**fields), "broken.yaml": "count: -1"})

    assert ["not checked"] == [release["status"] for release in result["releases"]]
    assert ["warning"] == [finding["severity"] for finding in result["findings"] if finding["rule"] == "invalid"]


def test_the_hook_of_one_release_leaves_the_others_checked(kubectl_gate):
    hook = {"events": ["prepare"], "command": "make"}
    releases = [{"name": "a", "chart": "./chart", "hooks": [hook]}]
    releases.append({"name": "b", "chart": "./chart", "values": [{"count": -1}]})

    found = statuses(kubectl_gate, "-R -f .", {**CHART, "helmfile.yaml": f"releases: {json.dumps(releases)}"})

    assert {"Release a (helmfile.yaml)": "not checked", "Release b (helmfile.yaml)": "rejected"} == found


@pytest.mark.parametrize(
    ("reason", "fields"),
    [
        ("its hooks", {"hooks": [{"events": ["presync"], "command": "kubectl"}]}),
        ("its postRenderer", {"postRenderer": "sh"}),
        ("the files of its `set`", {"set": [{"name": "a", "file": "a.txt"}]}),
    ],
)
def test_a_release_that_needs_more_than_its_chart_is_not_checked(kubectl_gate, reason, fields):
    (release,) = report(kubectl_gate, "-R -f .", one_release(**fields))["releases"]

    assert release["not_checked"].startswith(f"it is checked only without {reason}")
    assert 1 == release["objects"]


def test_stand_ins_replace_the_secrets_of_a_release(kubectl_gate):
    files = {**one_release(values=[], secrets=["a.yaml"]), ".kubectl-gate.yaml": "secret_values: {'* web': {count: 1}}"}

    assert {"Release web (helmfile.yaml)": "accepted"} == statuses(kubectl_gate, "-R -f .", files)


def test_a_helmfile_cannot_hide_another_as_its_values(kubectl_gate):
    hidden = "releases:\n  - chart: ./chart\n    name: hidden\n    values: [{count: -1}]"
    files = {**one_release(values=["hidden.yaml", {"count": 1}]), "hidden.yaml": hidden}

    assert "rejected" == statuses(kubectl_gate, "-R -f .", files)["Release hidden (hidden.yaml)"]


ATTACKS = {
    "hook": "hooks: [{events: [prepare], command: /bin/touch, args: [TOP/ran]}]",
    "command": 'a: {{ exec "./trap" (list) }}',
    "loader": 'a: {{ exec "LOADER" (list "--library-path" "." "./echo" "HUN" "TER") | nospace | fail }}',
    "file": 'a: {{ readFile "TOP/secret" | fail }}',
    "Git": 'a: {{ readFile ".git/config" | fail }}',
    "secret backend": 'a: {{ fetchSecretValue "ref+file://TOP/secret" | fail }}',
    "download": "bases: [URL/a.yaml]",
    "itself": 'a: {{ exec "/proc/self/exe" (list "--helm-binary=HELM" "build") }}',
}


@pytest.mark.parametrize("attack", ATTACKS.values(), ids=ATTACKS)
def test_a_helmfile_reaches_nothing_outside(kubectl_gate, web_server, tmp_path, attack):
    places = {"TOP": str(tmp_path), "URL": web_server.url, "HELM": shutil.which("helm")}
    places["LOADER"] = launcher._loader("/bin/echo")
    for name, value in places.items():
        attack = attack.replace(name, value)
    write("repo", {"helmfile.yaml.gotmpl": f"helmfiles: []\n{attack}", ".git/config": "HUNTER", "../secret": "HUNTER"})
    write("repo", {"trap": f"#!/bin/sh\n: >{tmp_path}/ran"})
    write("repo", {"values.yaml": "a: b"})
    for file in ("/bin/echo", *launcher._libraries("/bin/echo")):
        shutil.copy(file, "repo")
    Path("repo/trap").chmod(0o755)

    code, output, _errors = kubectl_gate("-v -R -f repo")

    assert 3 == code
    assert "HUNTER" not in output
    assert not Path("ran").exists()
    assert [] == web_server.requests
    assert ("/proc/self/exe" in attack) == ("more than 4 processes" in " ".join(output.split()))


def test_without_landlock_helmfile_never_runs(kubectl_gate, monkeypatch):
    monkeypatch.setattr(kernel, "landlock_version", lambda: 0)

    assert "cannot be confined here" in " ".join(kubectl_gate("-v -R -f .", one_release())[1].split())


def test_without_the_program_a_helmfile_is_named_as_not_checked(kubectl_gate, monkeypatch):
    monkeypatch.setenv("PATH", "")

    assert {"helmfile.yaml": "not checked"} == statuses(kubectl_gate, "-R -f .", {"helmfile.yaml": "releases: []"})


@pytest.mark.parametrize("flags", ["--chart-cache cache", ""])
def test_a_remote_chart_does_not_hide_a_helmfile_that_is_not_checked(kubectl_gate, flags):
    application = argo("a", "", chart="shop", repoURL="https://charts.example.com", helm={"values": "count: 1"})
    write("repo", {"helmfile.yaml": "releases: [{name: '{{ requiredEnv \"A\" }}', chart: a}]", "a.yaml": application})
    write("cache", CHART)

    assert "not checked" == statuses(kubectl_gate, f"-R -f repo {flags}")["repo/helmfile.yaml"]


def test_a_path_cannot_forge_the_output_of_helmfile(kubectl_gate):
    """helmfile prints the path as it is. A forged release could hide the real ones, or write anywhere."""
    directory = "repo/a\nb: c\n---\n#  Source: repo/d\nreleases: [{name: forged, chart: e}]\n---\nf"
    write(directory, one_release())

    releases = statuses(kubectl_gate, "-R -f repo")

    assert not any(name.startswith("Release forged") for name in releases)
    assert "not checked" in releases.values()
