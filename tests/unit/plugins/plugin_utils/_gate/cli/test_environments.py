# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each environment is built from its root, and the result never claims more than the gate has seen."""

from __future__ import annotations

import json
import os
from pathlib import Path
from xml.etree import ElementTree as ET

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import findings, report, statuses
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import (
    BROKEN,
    CHART,
    CLUSTER,
    OVERLAYS,
    WEB,
    argo,
    flux,
    manifest,
)

CONFIG = ".kubectl-gate.yaml"
METADATA = CHART["chart/Chart.yaml"]
REMOTE = {"a.yaml": argo("shop", "", chart="shop", repoURL="https://charts.example.com")}
TAGGED = {
    "chart/Chart.yaml": METADATA,
    "chart/templates/web.yaml": WEB.replace("example.com/web:1", '"web:{{ .Values.tag }}"'),
}
APP_OF_APPS = {
    **CHART,
    "apps/Chart.yaml": METADATA,
    "apps/templates/a.yaml": "kind: Application\n"
    "apiVersion: argoproj.io/v1alpha1\nmetadata: {name: shop}\nspec:\n  project: default\n  destination: {name: a}\n"
    "  source: {repoURL: shop.git, path: chart, helm: {valuesObject: {count: {{ toJson .Values.count }}}}}\n",
}
# Each cluster patches the variables into the Kustomization that deploys it.
CLUSTERS = {
    "flux/kustomization.yaml": "resources: [root.yaml, web.yaml]",
    "flux/root.yaml": flux("flux-system", "clusters/${CLUSTER}"),
    "flux/web.yaml": flux("web", "apps/${CLUSTER}"),
    "apps/dev/web.yaml": WEB,
    "apps/prod/web.yaml": BROKEN,
    **{
        f"clusters/{name}/kustomization.yaml": "{resources: [../../flux], patches: [{path: own.yaml}]}"
        for name in ("dev", "prod")
    },
    **{
        f"clusters/{name}/own.yaml": flux(
            "flux-system", f"clusters/{name}", postBuild={"substitute": {"CLUSTER": name}}
        )
        for name in ("dev", "prod")
    },
}
PATCH_WITHOUT_PATH = {
    ".git/config": "",
    "prod/kustomization.yaml": "{resources: [gone.yaml, web.yaml], patches: [{path: all.yaml, target: {name: web}}]}",
    "prod/all.yaml": flux("any", ""),
    "prod/web.yaml": flux("web", "apps/web"),
    "apps/web/web.yaml": WEB,
    "tools/backup.yaml": BROKEN,
}


def test_an_unchecked_release_makes_the_result_incomplete(kubectl_gate):
    code, output, _errors = kubectl_gate("-R -f .", REMOTE)

    assert 3 == code
    assert output.splitlines()[-1].startswith("gate: incomplete (")
    assert output.endswith("1 of 2 releases not checked; fix: download it with `kubectl gate -R -f . --fetch`)\n")


def test_an_error_counts_more_than_an_unchecked_release(kubectl_gate):
    code, output, _errors = kubectl_gate("-R -f .", {**REMOTE, "web.yaml": BROKEN})

    assert 1 == code
    assert "1 of 2 releases not checked" in output.splitlines()[-1]


@pytest.mark.parametrize("baseline", ["", "--baseline known.json"])
@pytest.mark.parametrize(
    ("name", "is_incomplete"),
    [
        ("codequality", lambda output: "major" in [issue["severity"] for issue in json.loads(output)]),
        ("github", lambda output: output.startswith("::error title=incomplete::1 of 2 releases not checked")),
        ("html", lambda output: "<strong>incomplete</strong>" in output),
        ("json", lambda output: json.loads(output)["status"] == "incomplete"),
        ("junit", lambda output: ET.fromstring(output).get("errors") == "1"),
        ("sarif", lambda output: not json.loads(output)["runs"][0]["invocations"][0]["executionSuccessful"]),
    ],
)
def test_every_format_shows_an_incomplete_result(kubectl_gate, name, is_incomplete, baseline):
    kubectl_gate("-R -f repo --report known.json", {"repo/a.yaml": REMOTE["a.yaml"]})

    code, output, _errors = kubectl_gate(f"-R -f repo -o {name} {baseline}")

    assert 3 == code
    assert is_incomplete(output)


def test_a_release_may_stay_unchecked_and_is_still_counted(kubectl_gate):
    code, output, errors = kubectl_gate("-R -f .", {**REMOTE, CONFIG: "unchecked: [Application sh*, other]"})

    assert 0 == code
    assert output.endswith("1 of 2 releases not checked, as configured)\n")
    assert f"warning: {CONFIG}: the pattern other of unchecked matches no release\n" == errors


def test_the_configuration_of_the_target_branch_replaces_that_of_a_pull_request(kubectl_gate):
    files = {"repo/a.yaml": REMOTE["a.yaml"], f"repo/{CONFIG}": "unchecked: ['*']", "trusted.yaml": ""}

    assert 3 == kubectl_gate("-R -f repo --config trusted.yaml", files)[0]


@pytest.mark.parametrize(
    "files",
    [
        CLUSTERS,
        PATCH_WITHOUT_PATH,
        {
            **OVERLAYS,
            "base/old.yaml": WEB,
            "part/kustomization.yaml": "{kind: Component, resources: [a.yaml]}",
            "part/a.yaml": WEB,
        },
        {**CHART, "chart/values.yaml": "count: 1", "chart/web.yaml": WEB},
        {"a.yaml": argo("a", "app", plugin={}), "app/web.yaml": WEB, "old/web.yaml": WEB, CONFIG: "exclude: [old]"},
    ],
    ids=["clusters", "a failed build", "unused files", "a chart", "a plugin and an exclusion"],
)
def test_every_workload_is_checked_or_named_with_a_reason(kubectl_gate, files):
    result = report(kubectl_gate, "-R -f .", files)

    checked = {os.path.normpath(pod["source"]["file"]) for pod in result["pods"]}
    named = {os.path.normpath(file) for file, reason in result["skipped_reasons"].items() if reason}
    assert {file for file, content in files.items() if "kind: Deployment" in content} <= checked | named


def test_a_patch_is_no_release_and_a_failed_build_hides_nothing(kubectl_gate):
    expected = {"Kustomization web (apps/web)": "accepted", "prod": "rejected", "tools": "rejected"}

    assert expected == statuses(kubectl_gate, "-R -f .", PATCH_WITHOUT_PATH)


def test_each_cluster_is_built_with_the_variables_that_it_gives_itself(kubectl_gate):
    assert {
        "Kustomization flux-system (clusters/dev)": "accepted",
        "Kustomization flux-system (clusters/prod)": "accepted",
        "Kustomization web (apps/dev)": "accepted",
        "Kustomization web (apps/prod)": "rejected",
    } == statuses(kubectl_gate, "-R -f .", CLUSTERS)


def test_an_app_of_apps_is_rendered_for_each_environment(kubectl_gate):
    files = {**APP_OF_APPS, "apps/values-dev.yaml": "count: 1", "apps/values-prod.yaml": "count: -1"}

    assert {
        "Application shop (chart) in apps with values-dev.yaml": "accepted",
        "Application shop (chart) in apps with values-prod.yaml": "rejected",
        "apps with values-dev.yaml": "accepted",
        "apps with values-prod.yaml": "accepted",
    } == statuses(kubectl_gate, "-R -f .", files)


def test_a_named_chart_finds_the_other_charts_of_its_repository(kubectl_gate):
    found = statuses(kubectl_gate, "--chart apps --set count=-1", APP_OF_APPS)

    assert {"Application shop (chart)": "rejected", "apps": "accepted"} == found


@pytest.mark.parametrize(("files", "root"), [(CHART, "chart"), (TAGGED, "chart"), (APP_OF_APPS, "apps")])
def test_the_proposal_settles_guessed_values(kubectl_gate, files, root):
    code, output, _errors = kubectl_gate("-R -f .", files)
    proposal = output.partition(f"Proposal for {CONFIG}:\n")[2].partition("\n\n")[0]

    assert 3 == code
    assert f"path: {root}," in proposal
    assert 0 == kubectl_gate("-R -f .", {CONFIG: proposal, "YOUR_VALUES.yaml": "{count: 1, tag: a}"})[0]
    assert 1 == kubectl_gate("-R -f .", {"YOUR_VALUES.yaml": "{}"})[0]


def test_a_wrong_default_value_is_an_error(kubectl_gate):
    assert {"chart": "rejected"} == statuses(kubectl_gate, "-R -f .", {**CHART, "chart/values.yaml": "count: -1"})


@pytest.mark.parametrize(
    ("expected", "suffix", "flag"), [(0, "a" * 55, ""), (1, "a" * 55, "--release-name long-enough"), (1, "A", "")]
)
def test_an_error_of_the_guessed_name_is_none(kubectl_gate, expected, suffix, flag):
    service = manifest("v1", "Service", f"{{{{ .Release.Name }}}}-{suffix}", spec={"ports": [{"port": 80}]})

    assert expected == kubectl_gate(f"--chart a {flag}", {"a/Chart.yaml": METADATA, "a/templates/a.yaml": service})[0]


@pytest.mark.parametrize(("expected", "flag"), [("warning", ""), ("error", "-n default")])
def test_an_error_of_the_guessed_namespace_is_none(kubectl_gate, expected, flag):
    files = {"a/Chart.yaml": METADATA, "a/templates/a.yaml": WEB + "      serviceAccountName: web", "c.yml": CLUSTER}

    found = findings(kubectl_gate, f"-f a --snapshot c.yml --snapshot-complete {flag}", files)

    assert [expected] == [finding.severity for finding in found if finding.rule == "service-account-missing"]


def test_helm_gets_a_version_with_a_patch_number(kubectl_gate):
    template = "{{ fail .Capabilities.KubeVersion.Version }}"

    output = kubectl_gate(
        "--chart a --kubernetes-version 1.36", {"a/Chart.yaml": METADATA, "a/templates/a.yaml": template}
    )[1]

    assert "v1.36.0" in output


def test_the_directory_of_a_plugin_gets_warnings_at_most(kubectl_gate):
    files = {**OVERLAYS, "base/web.yaml": BROKEN, "a.yaml": argo("a", "prod", plugin={"name": "sops"})}

    found = findings(kubectl_gate, "-R -f .", files)

    assert [("prod", "warning")] == [(finding.release, finding.severity) for finding in found]


def test_a_misspelled_path_is_an_error(kubectl_gate):
    code, output, _errors = kubectl_gate("-R -f .", {"a.yaml": flux("a", "apps/wbe"), "apps/web/web.yaml": WEB})

    assert 1 == code
    assert "did you mean apps/web?" in output


def test_an_entry_point_has_its_variables_and_its_cluster(kubectl_gate):
    secret = {"substituteFrom": [{"kind": "Secret", "name": "settings"}]}
    entry = "{path: clusters/%s, variables: {CPU: '%s'}, snapshot: cluster.yml}"
    files = {
        **{f"clusters/{name}/web.yaml": flux("web", "app", postBuild=secret) for name in ("dev", "prod")},
        "app/web.yaml": WEB.replace("cpu: 1", 'cpu: "${CPU}"'),
        "cluster.yml": CLUSTER,
        CONFIG: f"entry_points: [{entry % ('d*', 1)}, {entry % ('prod', 9)}]",
    }

    found = findings(kubectl_gate, "-R -f .", files)

    assert [("Kustomization web (app) in clusters/prod", "unschedulable")] == [(one.release, one.rule) for one in found]


@pytest.mark.parametrize(
    ("place", "entry"),
    [
        ("path", "{path: ../outside}"),
        ("path", "{path: link}"),
        ("path", "{path: .git}"),
        ("values[0]", "{path: chart, values: [../outside/a.yaml]}"),
        ("values[0]", "{path: chart, values: [link/a.yaml]}"),
        ("values[0]", "{path: chart, values: [.git/config]}"),
        ("snapshot", "{path: chart, snapshot: /etc/passwd}"),
        ("snapshot", "{path: chart, snapshot: chart}"),
        ("name", "{path: chart, name: --post-renderer=sh}"),
        ("valeus", "{path: chart, valeus: []}"),
    ],
)
def test_an_entry_point_names_nothing_outside_the_repository(kubectl_gate, place, entry):
    files = {"outside/a.yaml": "a: 1", "repo/.git/config": "", "repo/chart/Chart.yaml": METADATA}
    Path("repo").mkdir()
    Path("repo/link").symlink_to("../outside")

    code, _output, errors = kubectl_gate("-R -f repo", {**files, f"repo/{CONFIG}": f"entry_points: [{entry}]"})

    assert 2 == code
    assert errors.startswith(f"error: repo/{CONFIG}: entry_points[0].{place}: ")


def test_the_configuration_is_no_link(kubectl_gate):
    Path("repo").mkdir()
    Path("repo", CONFIG).symlink_to("../secret")

    code, _output, errors = kubectl_gate("-R -f repo", {"secret": "hunter2: a", "repo/web.yaml": WEB})

    assert 2 == code
    assert "hunter2" not in errors


@pytest.mark.parametrize(
    ("expected", "kustomization", "content"),
    [
        (["manifest-not-deployed"], "", WEB.replace("web", "db")),
        ([], "# db.yaml", WEB.replace("web", "db")),
        ([], "", WEB),
        ([], "", manifest("apps/v1", "Deployment", "db")),
    ],
    ids=["forgotten", "in a comment", "an alternative", "a patch"],
)
def test_a_manifest_that_its_kustomization_does_not_list(kubectl_gate, expected, kustomization, content):
    files = {"a/kustomization.yaml": f"resources: [web.yaml]\n{kustomization}", "a/web.yaml": WEB, "a/db.yaml": content}

    assert expected == [finding.rule for finding in findings(kubectl_gate, "-R -f .", files)]


@pytest.mark.parametrize(
    "files",
    [
        {"base/patches/a.yaml": manifest("networking.k8s.io/v1", "Ingress", "web")},
        {"sizes/small.yaml": WEB, "sizes/large.yaml": WEB},
        {"testdata/a.yaml": "kind: Pod\napiVersion: ["},
    ],
    ids=["a patch", "alternatives", "broken test data"],
)
def test_a_file_that_no_release_uses_gets_no_error(kubectl_gate, files):
    assert [] == findings(kubectl_gate, "-R -f .", {**OVERLAYS, **files})


def test_a_complete_manifest_in_test_data_cannot_evade_a_policy(kubectl_gate):
    policy = "rules: [{name: probe, deny: '!(spec.minReadySeconds)'}]"
    files = {"a/b/kustomization.yaml": "resources: []\nnamespace: a", "a/tests/web.yaml": WEB, "policy.yml": policy}

    assert "rejected" == statuses(kubectl_gate, "-R -f a --policy policy.yml", files)["a/tests"]


def test_an_error_in_test_data_offers_the_exclusion(kubectl_gate):
    assert "use --exclude testdata" in kubectl_gate("-R -f .", {**OVERLAYS, "testdata/a.yaml": BROKEN})[1]


def test_a_finding_appears_once_for_its_source_line(kubectl_gate):
    files = {
        **OVERLAYS,
        **REMOTE,
        "base/web.yaml": BROKEN,
        "values.yaml": "a: 1",
        CONFIG: "entry_points: [{path: prod}, {path: staging}]",
    }

    fault = "spec.replicas: Invalid value: -1: must be greater than or equal to 0"
    fix = "download it with `kubectl gate -R -f . --fetch`"

    assert [
        f"error    base/web.yaml:6  Deployment default/web: {fault} [invalid, in 2 releases]",
        "",
        f"not checked  Application shop: its source is remote: https://charts.example.com; fix: {fix}",
        "",
        "4 releases: 1 accepted, 1 not checked, 2 rejected",
        "1 file skipped: no manifests",
    ] == kubectl_gate("-R -f .", files)[1].splitlines()[:-2]
    assert 1 == kubectl_gate("-R -f . -o github")[1].count("title=invalid")


def test_an_error_of_kustomize_has_no_structures_of_go(kubectl_gate):
    kustomization = "configMapGenerator: [{name: settings, behavior: merge, literals: [A=1]}]"

    (found,) = report(kubectl_gate, "-R -f .", {"a/kustomization.yaml": kustomization})["findings"]

    assert "a generator merges into or replaces the ConfigMap settings, but no base has it" == found["message"]
