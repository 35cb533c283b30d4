# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the author of a pull request chooses cannot turn an error into a success."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import findings, report, statuses
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import (
    BROKEN,
    CHART,
    WEB,
    application_set,
    argo,
    flux,
    helm_release,
    manifest,
)

CONFIG = ".kubectl-gate.yaml"
CLONE = {".git/config": '[remote "origin"]\n\turl = git@example.com:Team/shop.git', "app/web.yaml": WEB}
OWN = "https://example.com/team/shop"
SECRET = {"kind": "Secret", "name": "values"}


def reasons(kubectl_gate, files, flags=""):
    """Return why releases are not checked."""
    releases = report(kubectl_gate, f"-R -f . {flags}", files)["releases"]
    return [release["not_checked"] for release in releases if release["not_checked"]]


def git_repository(url, **reference):
    spec = {"interval": "1h", "url": url, "ref": reference}
    return manifest("source.toolkit.fluxcd.io/v1", "GitRepository", "flux-system", spec=spec)


@pytest.mark.parametrize("declaration", ["", flux("a", "app", postBuild={"substituteFrom": [SECRET]})])
@pytest.mark.parametrize(
    ("expected", "old", "new"),
    [
        (["invalid"], "replicas: 1", "replicas: ${COUNT:=-1}"),
        ([], "replicas: 1", "replicas: ${COUNT:-2}"),
        (["invalid"], "name: web\nspec", "name: web-${SUFFIX=A}\nspec"),
    ],
)
def test_a_variable_is_checked_with_its_default(kubectl_gate, declaration, expected, old, new):
    files = {"a.yaml": declaration, "app/web.yaml": WEB.replace(old, new)}

    assert expected == [
        finding["rule"]
        for finding in report(kubectl_gate, "-R -f .", files)["findings"]
        if "web" in finding["object"]["name"]
    ]


@pytest.mark.parametrize(
    ("code", "reference", "files"),
    [
        (1, {**SECRET, "optional": True}, {}),
        (1, {"kind": "ConfigMap", "name": "values", "optional": True}, {}),
        (3, SECRET, {}),
        (3, {**SECRET, "optional": True}, {"b.yaml": manifest("external-secrets.io/v1", "ExternalSecret", "values")}),
        (1, SECRET, {CONFIG: "secret_values: {HelmRelease *: {}}"}),
        (1, SECRET, {CONFIG: "secret_values: {HelmRelease shop: {count: 1}}"}),
        (0, {**SECRET, "targetPath": "count"}, {CONFIG: "secret_values: {HelmRelease shop: {count: 1}}"}),
        (3, SECRET, {CONFIG: "secret_values: {HelmRelease other: {count: 1}}"}),
        (1, {**SECRET, "optional": True}, {CONFIG: "secret_values: {HelmRelease shop: {count: 1}}"}),
    ],
)
def test_a_secret_does_not_excuse_an_error(kubectl_gate, code, reference, files):
    declaration = helm_release(values={"count": -1}, valuesFrom=[reference])

    assert code == kubectl_gate("-R -f .", {**CHART, "a.yaml": declaration, **files})[0]


@pytest.mark.parametrize(
    ("reason", "config"),
    [("it does not build without Secret values", ""), ("it needs more of its secret", "secret_values: {'*': {}}")],
)
def test_a_chart_that_needs_its_secret_asks_for_stand_ins(kubectl_gate, reason, config):
    output = kubectl_gate("-R -f .", {**CHART, "a.yaml": helm_release(valuesFrom=[SECRET]), CONFIG: config})[1]

    assert reason in output
    assert f"name stand-ins for its secrets in secret_values of {CONFIG}" in output
    assert '  secret_values:\n    "HelmRelease shop": {}' in output


def post_rendered(*renderers):
    renderers = [{"kustomize": settings} for settings in renderers]
    return {**CHART, "a.yaml": helm_release(values={"count": 1}, postRenderers=renderers)}


def replicas(count):
    patch = json.dumps([{"op": "replace", "path": "/spec/replicas", "value": count}])
    return {"patches": [{"target": {"kind": "Deployment"}, "patch": patch}]}


@pytest.mark.parametrize(
    ("expected", "files"),
    [
        ([("error", "invalid", "./a.yaml")], post_rendered(replicas(-1))),
        ([], post_rendered(replicas(-1), replicas(2))),
        ([("error", "release-not-built", "./a.yaml")], post_rendered({"patches": [{"patch": "a: ["}]})),
    ],
    ids=["a wrong patch", "the last one wins", "an invalid patch"],
)
def test_the_objects_are_checked_after_their_post_renderers(kubectl_gate, expected, files):
    found = [finding[1:4] for finding in findings(kubectl_gate, "-R -f .", files)]

    assert expected == found


def test_a_post_renderer_changes_the_images(kubectl_gate):
    files = post_rendered({"images": [{"name": "example.com/web", "newName": "example.org/web"}]})
    policy = "rules: [{name: a, deny: \"spec.template.spec.containers[?image == 'example.org/web:1']\"}]"

    assert 1 == kubectl_gate("-R -f . --policy policy.yml", {**files, "policy.yml": policy})[0]


def test_a_post_renderer_of_an_older_api_is_not_checked(kubectl_gate):
    (reason,) = reasons(kubectl_gate, post_rendered({"patchesStrategicMerge": [{"kind": "Deployment"}]}))

    assert "patchesStrategicMerge" in reason


@pytest.mark.parametrize(
    ("other", "declaration"),
    [
        ("", argo("a", "app", repoURL=OWN, targetRevision="HEAD")),
        ("", argo("a", "app", repoURL="ssh://git@example.com:22/team/shop.git/", targetRevision="refs/heads/main")),
        ("example.com/stranger/shop", argo("a", "app", repoURL="https://example.com/stranger/shop")),
        ("example.org/team/shop", argo("a", "app", repoURL="https://name:hunter2@example.org/team/shop")),
        ("example.com/team/shop#trap", argo("a", "app", repoURL=OWN, targetRevision="trap")),
        ("example.com/team/other", flux("a", "app") + git_repository("https://example.com/team/other")),
        ("example.com/team/shop#trap", flux("a", "app") + git_repository(OWN, branch="trap")),
        ("example.com/team/shop#refs/tags/v1", flux("a", "app") + git_repository(OWN, branch="main", tag="v1")),
        (
            "example.com/team/shop#trap",
            application_set(
                {"git": {"repoURL": OWN, "revision": "trap", "directories": [{"path": "app/*"}]}}, "a", "a"
            ),
        ),
    ],
)
def test_the_checkout_is_not_taken_for_another_source(kubectl_gate, other, declaration):
    expected = [other] if other else []

    found = reasons(kubectl_gate, {**CLONE, "root/a.yaml": declaration})

    assert expected == [reason.rpartition(": ")[2] for reason in found]
    assert [] == reasons(kubectl_gate, {CONFIG: json.dumps({"own_sources": expected})})


def test_the_values_of_another_source_are_not_taken_from_the_checkout(kubectl_gate):
    chart = {"repoURL": OWN, "path": "chart", "helm": {"valueFiles": ["$values/env/a.yaml"]}}
    values = {"repoURL": "https://example.com/stranger/shop", "ref": "values"}
    declaration = argo("a", "", {"source": None, "sources": [chart, values]})

    (reason,) = reasons(kubectl_gate, {**CLONE, **CHART, "a.yaml": declaration, "env/a.yaml": "count: 1"})

    assert reason.endswith("example.com/stranger/shop")


def test_the_files_that_stand_in_for_another_source_are_still_checked(kubectl_gate):
    files = {**CLONE, "app/web.yaml": BROKEN, "a.yaml": argo("a", "app", repoURL=OWN, targetRevision="v1")}

    assert "rejected" == statuses(kubectl_gate, "-R -f .", files)["Application a (app)"]


@pytest.mark.parametrize(("code", "config"), [(3, ""), (1, "own_sources: ['*/stranger/*']")])
def test_a_path_that_only_a_namesake_has_is_no_error(kubectl_gate, code, config):
    declaration = argo("a", "charts/db", repoURL="https://example.com/stranger/shop")

    assert code == kubectl_gate("-R -f .", {**CLONE, "a.yaml": declaration, CONFIG: config})[0]


def test_an_own_source_may_have_any_name_and_branch(kubectl_gate):
    declaration = argo("a", ".", repoURL="http://gitea:3000/mirror", targetRevision="develop")
    files = {**CLONE, "a.yaml": declaration, CONFIG: "own_sources: ['gitea/mirror#develop']"}

    assert "accepted" == statuses(kubectl_gate, "-R -f .", files)["Application a (.)"]


@pytest.mark.parametrize(
    ("expected", "declaration"),
    [
        (["app/tests"], flux("a", "app/tests")),
        (["app/tests"], argo("a", "app/tests")),
        (["app/tests/web.yaml"], flux("a", "app")),
        (["app/tests/web.yaml"], argo("a", "app", directory={"recurse": True})),
        ([], argo("a", "app")),
    ],
)
def test_an_excluded_path_that_is_deployed_is_not_checked(kubectl_gate, expected, declaration):
    files = {"a.yaml": declaration, "app/web.yaml": WEB, "app/tests/web.yaml": BROKEN}

    found = reasons(kubectl_gate, files, "--exclude tests")

    assert [f"it deploys an excluded path: {path}" for path in expected] == found


def test_an_entry_point_may_contain_excluded_files(kubectl_gate):
    files = {"app/web.yaml": WEB, "app/tests/web.yaml": BROKEN, CONFIG: "entry_points: [{path: app}]"}

    assert 0 == kubectl_gate("-R -f . --exclude tests", files)[0]


def test_settings_without_effect_are_reported(kubectl_gate):
    files = {"a.yaml": argo("a", "app"), "app/web.yaml": WEB, CONFIG: "{own_sources: [a], secret_values: {b: {}}}"}

    assert [
        f"warning: {CONFIG}: the pattern b of secret_values matches no release",
        f"warning: {CONFIG}: the pattern a of own_sources matches no Git source",
    ] == kubectl_gate("-R -f .", files)[2].splitlines()


@pytest.mark.parametrize("setting", ["secret_values: [a]", "secret_values: {a: b}", "own_sources: [{a: b}]"])
def test_a_setting_of_the_wrong_shape(kubectl_gate, setting):
    code, _output, errors = kubectl_gate("-R -f .", {"web.yaml": WEB, CONFIG: setting})

    assert 2 == code
    assert errors.startswith(f"error: {CONFIG}: {setting.partition(':')[0]}")


def with_values_text(content, *others):
    references = [{"kind": "ConfigMap", "name": "values"}, *others]
    config_map = manifest("v1", "ConfigMap", "values", data={"values.yaml": content})
    return helm_release(values={"count": 1}, valuesFrom=references) + config_map


@pytest.mark.parametrize(
    ("code", "message", "declaration"),
    [
        (1, "values.yaml of ConfigMap values is not valid YAML in its line 2", with_values_text("a: 1\n b: 2")),
        (1, "values.yaml of ConfigMap values is not a mapping", with_values_text("- a: 1")),
        (1, "is not valid YAML", with_values_text("a: [", SECRET)),
        (1, "helm.values is not valid YAML", argo("a", "chart", helm={"values": "count: ["})),
        (3, "unreadable without their variables", with_values_text("a: [${LIST}]")),
        (0, "gate: accepted", with_values_text("# Nothing yet.")),
        (0, "gate: accepted", argo("a", "chart", helm={"values": "count: [", "valuesObject": {"count": 1}})),
    ],
    ids=["syntax", "a list", "beside a Secret", "Argo CD", "a variable", "empty", "overridden"],
)
def test_the_defaults_do_not_stand_in_for_unreadable_values(kubectl_gate, code, message, declaration):
    found, output, _errors = kubectl_gate("-R -f .", {**CHART, "a.yaml": declaration})

    assert (code, True) == (found, message in " ".join(output.split()))


def test_unchecked_names_a_release_whatever_its_path(kubectl_gate):
    files = {**CHART, "a.yaml": helm_release(valuesFrom=[SECRET]), CONFIG: "unchecked: [HelmRelease shop]"}

    code, _output, errors = kubectl_gate("-R -f .", files)

    assert (0, "") == (code, errors)


def test_settings_with_the_other_suffix_are_not_ignored(kubectl_gate):
    code, _output, errors = kubectl_gate("-R -f .", {"web.yaml": WEB, ".kubectl-gate.yml": "exclude: [a]"})

    assert (2, f"error: .kubectl-gate.yml: the gate does not read this file (expected the name {CONFIG})\n") == (
        code,
        errors,
    )
