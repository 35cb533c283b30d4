# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the gate cannot know causes no error, and excuses none."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import findings, report
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import (
    BROKEN,
    CHART,
    CLUSTER,
    OVERLAYS,
    WEB,
    argo,
    helm_release,
    manifest,
)

CONFIG = ".kubectl-gate.yaml"
METADATA = CHART["chart/Chart.yaml"]
ACCEPTED, REJECTED, INCOMPLETE = 0, 1, 3
NEEDS_API = '{{ if not (.Capabilities.APIVersions.Has "%s") }}{{ fail "install the operator" }}{{ end }}\n'
ONLY_ON_OPENSHIFT = '{{ if .Capabilities.APIVersions.Has "route.openshift.io/v1" }}\n%s{{ end }}'
NEEDS_OLD = '{{ if semverCompare ">=1.33-0" .Capabilities.KubeVersion.Version }}{{ fail "too new" }}{{ end }}'
NEEDS_VALUE = '{{ required "set the user" .Values.user }}'


def chart(*templates, declaration=None, metadata=METADATA):
    files = {f"chart/templates/{number}.yaml": text for number, text in enumerate(templates)}
    return {"chart/Chart.yaml": metadata, "a.yaml": declaration or helm_release(), **files}


def fixes(kubectl_gate, files, arguments="-R -f ."):
    """Return how to check the releases that are not checked."""
    releases = report(kubectl_gate, arguments, files)["releases"]
    return [release["fix"] for release in releases if release["status"] == "not checked"]


APIS = {
    "one API": (ACCEPTED, [NEEDS_API % "example.com/v1", WEB]),
    "two APIs": (ACCEPTED, [NEEDS_API % "example.com/v1/Box", NEEDS_API % "example.org/v1", WEB]),
    "only the needed API": (ACCEPTED, [NEEDS_API % "example.com/v1", ONLY_ON_OPENSHIFT % BROKEN]),
    "an invalid object": (REJECTED, [NEEDS_API % "example.com/v1", BROKEN]),
    "a missing value": (REJECTED, [NEEDS_VALUE, NEEDS_API % "example.com/v1"]),
    "a removed API of Kubernetes": (REJECTED, [NEEDS_API % "networking.k8s.io/v1beta1/Ingress"]),
}


@pytest.mark.parametrize(("code", "templates"), APIS.values(), ids=APIS)
def test_a_chart_gets_the_api_on_which_it_insists(kubectl_gate, code, templates):
    assert code == kubectl_gate("-R -f .", chart(*templates))[0]


def test_a_note_names_the_assumed_api(kubectl_gate):
    assert "the chart needs example.com/v1" in kubectl_gate("-R -f . -v", chart(NEEDS_API % "example.com/v1"))[1]


def test_an_api_that_the_cluster_lacks_is_an_error(kubectl_gate):
    files = {**chart(NEEDS_API % "example.com/v1"), "cluster.yml": CLUSTER}

    found = findings(kubectl_gate, "--chart chart --snapshot cluster.yml --snapshot-complete", files)

    assert ["release-not-built"] == [finding.rule for finding in found]


FLOW_SCHEMA = manifest(
    "flowcontrol.apiserver.k8s.io/v1beta3", "FlowSchema", "a", spec={"priorityLevelConfiguration": {"name": "a"}}
)
OLDER = {
    "kubeVersion": chart(WEB, metadata=METADATA.replace("}", ", kubeVersion: '<1.33.0-0'}")),
    "a template": chart(NEEDS_OLD),
    "a removed API": chart(FLOW_SCHEMA),
}


@pytest.mark.parametrize("files", OLDER.values(), ids=OLDER)
@pytest.mark.parametrize("arguments", ["-R -f .", "--chart chart"])
def test_a_chart_for_an_older_cluster_asks_for_the_version(kubectl_gate, files, arguments):
    assert ["name the version of the cluster with --kubernetes-version"] == fixes(kubectl_gate, files, arguments)


@pytest.mark.parametrize("files", OLDER.values(), ids=OLDER)
@pytest.mark.parametrize(("code", "version"), [(ACCEPTED, "1.30"), (REJECTED, "1.36")])
def test_a_named_version_settles_it(kubectl_gate, files, code, version):
    assert code == kubectl_gate(f"-R -f . --kubernetes-version {version}", files)[0]


def test_a_chart_that_asks_for_the_version_keeps_its_other_errors(kubectl_gate):
    assert kubectl_gate("-R -f .", chart("# {{ .Capabilities.KubeVersion }}\n" + NEEDS_VALUE))[0] == REJECTED


@pytest.mark.parametrize(("code", "declaration"), [(INCOMPLETE, helm_release()), (REJECTED, argo("a", "chart"))])
def test_lookup_may_find_something_unless_argo_cd_renders_the_chart(kubectl_gate, code, declaration):
    template = '{{ if not (lookup "v1" "Secret" "a" "a") }}\n{{ fail "create the Secret" }}{{ end }}'

    assert code == kubectl_gate("-R -f .", chart(template, declaration=declaration))[0]


@pytest.mark.parametrize(
    ("program", "arguments", "files"),
    [
        ("helm", "-R -f .", chart(WEB)),
        ("helm", "--chart chart", chart(WEB)),
        ("kustomize", "-k prod", OVERLAYS),
        ("jsonnet", "-R -f .", {"a.yaml": argo("a", "app"), "app/a.jsonnet": "[]", "app/b.jsonnet": "[]"}),
    ],
)
def test_a_release_is_not_checked_without_its_program(kubectl_gate, monkeypatch, program, arguments, files):
    monkeypatch.setenv("PATH", "")

    assert [f"install {program}"] == fixes(kubectl_gate, files, arguments)


FROM_SECRET = helm_release(valuesFrom=[{"kind": "Secret", "name": "a", "targetPath": "auth.key"}])
LOGIN = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata:\n  key: {{ %s }}\n"
REQUIRED_KEY = LOGIN % 'required "set the key" .Values.auth.key | b64enc'
PORT = "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec:\n  ports:\n    - port: {{ %s }}\n"
PICKY = '{{ if ne (toString .Values.auth.key) "a" }}\n{{ fail "wrong" }}{{ end }}'


def with_secret(*templates, **key_schema):
    schema = {"properties": {"auth": {"properties": {"key": key_schema}}}}
    return {**chart(*templates, declaration=FROM_SECRET), "chart/values.schema.json": json.dumps(schema)}


PLACEHOLDERS = {
    "a password": (ACCEPTED, with_secret(REQUIRED_KEY)),
    "a long password": (ACCEPTED, with_secret(REQUIRED_KEY, type="string", minLength=32)),
    "a port": (ACCEPTED, with_secret(PORT % ".Values.auth.key")),
    "a converted port": (ACCEPTED, with_secret(PORT % "int .Values.auth.key")),
    "a number in the schema": (ACCEPTED, with_secret(PORT % ".Values.auth.key", type="integer")),
    "an error in another object": (REJECTED, with_secret(REQUIRED_KEY, BROKEN)),
    "an error in the same object": (REJECTED, with_secret(PORT % ".Values.auth.key" + "  type: Wrong")),
    "another missing value": (REJECTED, with_secret(REQUIRED_KEY + f"  user: {NEEDS_VALUE}")),
    "the schema refuses it": (INCOMPLETE, with_secret(REQUIRED_KEY, enum=["a"])),
    "a template refuses it": (INCOMPLETE, with_secret(PICKY)),
    "a stand-in": (ACCEPTED, {**with_secret(PICKY), CONFIG: "secret_values: {'*': {auth: {key: a}}}"}),
    "a stand-in for something else": (ACCEPTED, {**with_secret(REQUIRED_KEY), CONFIG: "secret_values: {'*': {}}"}),
}


@pytest.mark.parametrize(("code", "files"), PLACEHOLDERS.values(), ids=PLACEHOLDERS)
def test_a_placeholder_fills_the_target_path_of_a_secret(kubectl_gate, code, files):
    assert code == kubectl_gate("-R -f .", files)[0]


def test_a_chart_that_refuses_the_placeholder_asks_for_a_stand_in(kubectl_gate):
    assert [f"name stand-ins for its secrets in secret_values of {CONFIG}"] == fixes(kubectl_gate, with_secret(PICKY))


OWN = "https://example.com/shop.git"
CLONE = {".git/config": f"url = {OWN}", **CHART, "chart/values.yaml": "count: 1", "envs/prod.yaml": "count: -1"}
REMOTE_CHART = {"repoURL": "https://charts.example.com", "chart": "shop"}


def with_values(*names, own=None, ref=None, **helm):
    sources = [{**(own or {"repoURL": OWN, "path": "chart"}), "helm": {"valueFiles": names, **helm}}]
    sources.append({"repoURL": OWN, "ref": "values", **(ref or {})})
    return {**CLONE, "a.yaml": argo("a", "", {"source": None, "sources": sources})}


MISSPELLED = {
    "in the same source": with_values("../envs/prdo.yaml"),
    "at its root": with_values("/envs/prdo.yaml"),
    "in another source": with_values("$values/envs/prdo.yaml"),
    "without remotes": {**with_values("$values/envs/prdo.yaml"), ".git/config": ""},
    "for a chart that is not downloaded": with_values("$values/envs/prdo.yaml", own=REMOTE_CHART),
    "beside a Secret": {
        **CLONE,
        "a.yaml": helm_release(chart={"valuesFiles": ["envs/prdo.yaml"]}, valuesFrom=[{"kind": "Secret", "name": "a"}]),
    },
}


@pytest.mark.parametrize("files", MISSPELLED.values(), ids=MISSPELLED)
def test_a_values_file_that_does_not_exist_is_an_error(kubectl_gate, files):
    error = report(kubectl_gate, "-R -f .", files)["findings"][0]

    assert ("error", "its values file envs/prdo.yaml does not exist", "did you mean envs/prod.yaml?") == (
        error["severity"],
        error["message"],
        error["fix"],
    )


def test_an_optional_values_file_that_is_absent_excuses_no_error(kubectl_gate):
    files = with_values("$values/envs/prod.yaml", "$values/envs/gone.yaml", ignoreMissingValueFiles=True)

    assert [("error", "invalid")] == [found[1:3] for found in findings(kubectl_gate, "-R -f .", files)]


UNREAD = {
    "another repository": with_values("$values/a.yaml", ref={"repoURL": "https://example.com/settings.git"}),
    "an optional file of another repository": with_values(
        "$values/a.yaml", ref={"repoURL": "https://example.com/settings.git"}, ignoreMissingValueFiles=True
    ),
    "another branch": with_values("$values/a.yaml", ref={"targetRevision": "values"}),
    "a URL": with_values("https://example.com/a.yaml"),
    "a variable": with_values("$ARGOCD_APP_NAME.yaml", ignoreMissingValueFiles=True),
    "a variable of Flux": {**CLONE, "a.yaml": helm_release(chart={"valuesFiles": ["envs/${NAME}.yaml"]})},
    "an encrypted file": with_values("secrets://a.yaml"),
    "a file parameter": with_values(fileParameters=[{"name": "a", "path": "a"}]),
    "a ConfigMap of the cluster": {**CLONE, "a.yaml": helm_release(valuesFrom=[{"kind": "ConfigMap", "name": "a"}])},
}


@pytest.mark.parametrize("files", UNREAD.values(), ids=UNREAD)
def test_a_release_whose_values_the_gate_cannot_read_is_not_checked(kubectl_gate, files):
    assert kubectl_gate("-R -f .", files)[0] == INCOMPLETE


def test_stand_ins_settle_an_encrypted_values_file(kubectl_gate):
    files = {**with_values("secrets://a.yaml"), CONFIG: "secret_values: {Application a: {}}"}

    assert ACCEPTED == kubectl_gate("-R -f .", files)[0]
