# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Repositories with several releases, built with the real helm and kustomize."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.checks import releases
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import findings, report, statuses

WEB = """\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: web
          image: example.com/web:1
          resources:
            limits: {cpu: 1, memory: 1Gi}
"""
BROKEN = WEB.replace("replicas: 1", "replicas: -1")
PATCH = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  %s\n"
OVERLAYS = {
    "base/kustomization.yaml": "resources: [web.yaml]",
    "base/web.yaml": WEB,
    "staging/kustomization.yaml": "resources: [../base]",
    "prod/kustomization.yaml": "resources: [../base]",
}
CHART = {
    "chart/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}",
    "chart/templates/web.yaml": WEB.replace("replicas: 1", 'replicas: {{ required "no count" .Values.count }}'),
}
CLUSTER = """
{kind: Node, metadata: {name: a}, status: {allocatable: {cpu: 8, memory: 8Gi, pods: 9}}}
---
{kind: Namespace, metadata: {name: default}}
"""


def manifest(api_version, kind, name, **fields):
    return json.dumps({"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}) + "\n---\n"


def flux(name, path, **spec):
    source = {"kind": "GitRepository", "name": "flux-system"}
    spec = {"interval": "1h", "path": path, "prune": True, "sourceRef": source, **spec}
    return manifest("kustomize.toolkit.fluxcd.io/v1", "Kustomization", name, spec=spec)


def helm_release(source="GitRepository", **spec):
    chart = {"chart": "./chart", "sourceRef": {"kind": source, "name": "flux-system"}, **spec.pop("chart", {})}
    return manifest(
        "helm.toolkit.fluxcd.io/v2", "HelmRelease", "shop", spec={"chart": {"spec": chart}, "interval": "1h", **spec}
    )


def argo(name, path, spec=None, **source):
    source = {"repoURL": "https://example.com/shop.git", "path": path, **source}
    spec = {"destination": {"name": "prod"}, "project": "default", "source": source, **(spec or {})}
    return manifest("argoproj.io/v1alpha1", "Application", name, spec=spec)


def test_processes_do_not_change_the_report(kubectl_gate, monkeypatch):
    alone = report(kubectl_gate, "-R -f . --snapshot .c/c.yml", {**OVERLAYS, "a/web.yaml": BROKEN, ".c/c.yml": CLUSTER})
    monkeypatch.setattr(releases, "OBJECTS_PER_PROCESS", 1)

    assert alone == report(kubectl_gate, "-R -f . --snapshot .c/c.yml")


@pytest.mark.parametrize(
    ("expected", "files"),
    [
        ({}, {"a/web.yaml": WEB, "b/db.yaml": WEB.replace("web", "db")}),
        ({"env/a": "accepted", "env/b": "rejected"}, {"env/a/web.yaml": WEB, "env/b/web.yaml": BROKEN}),
    ],
)
def test_plain_directories_are_split_if_they_define_the_same_object(kubectl_gate, expected, files):
    assert expected == statuses(kubectl_gate, "-R -f .", files)


@pytest.mark.parametrize(
    ("is_skipped", "name", "content"),
    [
        (True, "playbook.yml", "- hosts: all\n  tasks:\n    - k8s:\n        kind: Pod\n        apiVersion: v1"),
        (True, "tsconfig.json", '{\n  // a comment\n  "a": 1,\n}'),
        (True, "other-tool.yaml", "releases:\n{{ range .Values }}\n- name: a\n{{ end }}"),
        (True, "schema.json", json.dumps({"properties": {"apiVersion": {}, "kind": {}}}, indent=1)),
        (True, "kind.yaml", "{apiVersion: kind.x-k8s.io/v1alpha4, kind: Cluster}"),
        (True, "skaffold.yaml", "{apiVersion: skaffold/v3, kind: Config, metadata: {name: a}}"),
        (True, "values.yaml", "kind: Deployment\na: 1\na: 2"),
        (False, "no-kind.yaml", "apiVersion: v1\nmetadata: {name: a}"),
        (False, "no-metadata.yaml", "apiVersion: v1\nkind: Pod"),
        (False, "syntax.yaml", "kind: Pod\na: ["),
        (True, "settings.yaml", "a: ["),
    ],
)
def test_a_file_is_skipped_unless_it_may_be_a_manifest(kubectl_gate, is_skipped, name, content):
    result = report(kubectl_gate, "-f m", {"m/web.yaml": WEB, f"m/{name}": content})

    assert ([f"m/{name}"] * is_skipped, is_skipped) == (result["skipped_files"], not result["summary"]["errors"])


def test_the_templates_of_other_tools_are_named_as_not_checked(kubectl_gate):
    files = {"role/a.yaml": WEB + "{% endif %}", "role/templates/b.yaml": WEB.replace("web", "'{{ name }}'")}

    found = statuses(kubectl_gate, "-R -f .", {**OVERLAYS, **files})

    assert ["not checked", "not checked"] == [found[name] for name in files]


@pytest.mark.parametrize(("flags", "header"), [("--snapshot cluster", ""), ("", "---\nkind: ClusterSnapshot")])
def test_a_cluster_snapshot_in_the_repository_is_no_manifest(kubectl_gate, flags, header):
    assert [] == findings(kubectl_gate, f"-R -f . {flags}", {"web.yaml": WEB, "cluster/a.yaml": CLUSTER + header})


def malformed(value):
    """Yield copies of a value in which one part has another type."""
    yield from (None, 1, "\0", [[]], {"a": {}})
    for key in range(len(value)) if isinstance(value, list) else value if isinstance(value, dict) else ():
        for part in malformed(value[key]):
            changed = value.copy()
            changed[key] = part
            yield changed


@pytest.mark.parametrize(
    "declaration",
    [
        flux("a", "prod", components=["b"], postBuild={"substituteFrom": [{"kind": "ConfigMap", "name": "a"}]}),
        helm_release(chart={"valuesFiles": ["a"]}, valuesFrom=[{"kind": "ConfigMap", "name": "a"}]),
        argo("a", "chart", helm={"valueFiles": ["/a"], "parameters": [{"name": "a", "value": "b"}], "values": "a"}),
        argo("a", "prod", kustomize={"images": ["a"], "replicas": [{"name": "a", "count": 1}]}),
        manifest(
            "argoproj.io/v1alpha1",
            "ApplicationSet",
            "a",
            spec={
                "generators": [{"git": {"files": [{"path": "a/*"}]}}],
                "template": {"spec": {"source": {"path": "a"}}},
            },
        ),
    ],
    ids=["Kustomization", "HelmRelease", "Application with a chart", "Application", "ApplicationSet"],
)
def test_a_malformed_declaration_causes_no_traceback(kubectl_gate, monkeypatch, declaration):
    value = json.loads(declaration.partition("\n")[0])
    text = "\n---\n".join(json.dumps({**value, "spec": spec}) for spec in malformed(value["spec"]))
    monkeypatch.setenv("PATH", "")  # The programs would take most of the time.

    assert statuses(kubectl_gate, "-R -f .", {**OVERLAYS, **CHART, "a.yaml": text})


def test_a_named_file_is_never_skipped(kubectl_gate):
    assert 2 == kubectl_gate("-f web.yaml values.yaml", {"web.yaml": WEB, "values.yaml": "a: 1"})[0]


@pytest.mark.parametrize(
    ("place", "settings"),
    [
        (("prod/count.yaml", 5), "patches: [{path: count.yaml}]"),
        (("prod/cpu.yaml", 5), "patches: [{path: cpu.yaml}, {path: other.yaml}]"),
        (("prod/json.yaml", 2), "patches: [{path: json.yaml, target: {kind: Deployment}}]"),
        (
            ("prod/kustomization.yaml", 8),
            "patches:\n- patch: |\n" + "".join(f"    {each}\n" for each in (PATCH % "replicas: -1").splitlines()),
        ),
        (("prod/kustomization.yaml", 3), "namePrefix: a-\nreplicas: [{name: web, count: -1}]"),
    ],
)
def test_a_finding_points_to_the_patch(kubectl_gate, place, settings):
    files = {
        **OVERLAYS,
        "prod/kustomization.yaml": f"resources: [../base]\n{settings}",
        "prod/count.yaml": PATCH % "replicas: -1",
        "prod/cpu.yaml": PATCH % "template: {spec: {containers: [{name: web, resources: {requests: {cpu: 2}}}]}}",
        "prod/other.yaml": PATCH % "template: {spec: {containers: [{name: log, image: 'log:1', resources: {}}]}}",
        "prod/json.yaml": "- {op: add, path: /spec/paused, value: false}\n- {op: add, path: /spec/replicas, value: -1}",
    }

    assert [("prod", "error", "invalid", *place)] == findings(kubectl_gate, "-R -f .", files)


@pytest.mark.parametrize("name", ["codequality", "github", "html", "junit", "sarif", "text"])
def test_every_report_names_the_patch(kubectl_gate, name):
    files = {"prod/kustomization.yaml": "{resources: [../base], patches: [{path: p.yaml}]}"}

    output = kubectl_gate(f"-k prod -o {name}", {**OVERLAYS, **files, "prod/p.yaml": PATCH % "replicas: -1"})[1]

    assert "prod/p.yaml" in output


def test_a_fault_of_a_base_is_found_there_for_each_overlay(kubectl_gate):
    expected = [(name, "error", "invalid", "base/web.yaml", 6) for name in ("prod", "staging")]

    assert expected == findings(kubectl_gate, "-R -f .", {**OVERLAYS, "base/web.yaml": BROKEN})


@pytest.mark.parametrize(
    ("release", "place", "files"),
    [
        ("chart", ("chart/templates/web.yaml", 1), {**CHART, "chart/templates/web.yaml": "{{ if }}"}),
        ("a", ("a/kustomization.yaml", 1), {"a/kustomization.yaml": "resources: [missing.yaml]"}),
        ("a", ("a/kustomization.yaml", None), {"a/kustomization.yaml": "resources: ["}),
        ("a", ("a/b.yaml", 2), {"a/kustomization.yaml": "resources: [b.yaml]", "a/b.yaml": "kind: Pod\na: b: c"}),
    ],
)
def test_a_release_that_does_not_build_does_not_stop_the_others(kubectl_gate, release, place, files):
    assert [(release, "error", "release-not-built", *place)] == findings(kubectl_gate, "-R -f .", {**OVERLAYS, **files})
    assert {release: "rejected", "prod": "accepted", "staging": "accepted"} == statuses(kubectl_gate, "-R -f .")


@pytest.mark.parametrize(
    "kustomization",
    [
        "resources: [%s]",
        "configMapGenerator: [{name: a, files: [a=%s]}]",
        "generators: ['{apiVersion: builtin, kind: ConfigMapGenerator, metadata: {name: a}, files: [a=%s]}']",
        "generators: [generator.yaml] # %s",
    ],
)
@pytest.mark.parametrize("flags", ["-f a", "-k a"])
def test_a_build_never_downloads(kubectl_gate, web_server, kustomization, flags):
    url = f"{web_server.url}/a.yaml"
    generator = manifest("builtin", "ConfigMapGenerator", "a", files=[f"a={url}"])
    files = {"a/kustomization.yaml": kustomization % url, "a/generator.yaml": generator}

    assert ({"a": "not checked"}, []) == (statuses(kubectl_gate, flags, files), web_server.requests)


@pytest.mark.parametrize(
    "files",
    [
        {"repo/kustomization.yaml": "resources: [../base]"},
        {"repo/flux.yaml": flux("a", "../base")},
        {"repo/flux.yaml": flux("a", "a"), "repo/a/kustomization.yaml": "resources: [../../base/web.yaml]"},
        {"repo/flux.yaml": flux("a", "a", components=["../../base"]), "repo/a/kustomization.yaml": "resources: []"},
        {"repo/argo.yaml": argo("a", "chart", helm={"valueFiles": ["../../base/web.yaml"]})}
        | {f"repo/{name}": text for name, text in CHART.items()},
    ],
)
def test_nothing_outside_the_given_directories_is_read(kubectl_gate, files):
    result = report(kubectl_gate, "-R -f repo", {**OVERLAYS, **files})
    reasons = " ".join(release["not_checked"] for release in result["releases"])

    assert [] == result["pods"]
    assert "outside" in reasons or "leaves the repository" in reasons


def test_flux_builds_with_its_settings_and_follows_the_releases_that_it_finds(kubectl_gate):
    source = {"kind": "GitRepository", "name": "flux-system", "namespace": "flux-system"}
    defaults = [{"op": "add", "path": "/spec/postBuild", "value": {"substitute": {"COUNT": "-1"}}}]
    files = {
        "cluster/root.yaml": flux("flux-system", "./cluster"),
        "cluster/apps.yaml": flux(
            "apps", "./apps", patches=[{"target": {"name": "web"}, "patch": json.dumps(defaults)}]
        ),
        "apps/shop/kustomization.yaml": "{namespace: shop, resources: [namespace.yaml, web/flux.yaml]}",
        "apps/shop/namespace.yaml": manifest("v1", "Namespace", "_"),
        "apps/shop/web/flux.yaml": flux("web", "./apps/shop/web/app", targetNamespace="shop", sourceRef=source),
        "apps/shop/web/app/web.yaml": WEB.replace("replicas: 1", "replicas: ${COUNT}").replace(
            "cpu: 1", 'cpu: "${CPU:=1}"'
        ),
    }
    web = "Kustomization shop/web (apps/shop/web/app)"

    assert [(web, "error", "invalid", "apps/shop/web/app/web.yaml", 6)] == findings(kubectl_gate, "-R -f .", files)
    assert ["Kustomization apps (apps)", "Kustomization flux-system (cluster)", web] == list(
        statuses(kubectl_gate, "-R -f .")
    )


@pytest.mark.parametrize(
    ("expected", "spec"),
    [
        ([("error", "invalid")], {"postBuild": {"substituteFrom": [{"kind": "ConfigMap", "name": "settings"}]}}),
        ([("note", "unknown-value")], {"postBuild": {"substituteFrom": [{"kind": "Secret", "name": "settings"}]}}),
        ([("warning", "unknown-value")], {}),
    ],
)
def test_a_variable_of_flux(kubectl_gate, expected, spec):
    files = {
        "flux.yaml": flux("web", "app", **spec) + manifest("v1", "ConfigMap", "settings", data={"COUNT": "-1"}),
        "secret.yaml": manifest("v1", "Secret", "settings", data={"COUNT": "LTE="}, stringData={"COUNT": "-1"}),
        "app/web.yaml": WEB.replace("replicas: 1", "replicas: ${COUNT}"),
    }

    found = report(kubectl_gate, "-R -f .", files)["findings"]

    assert expected == [(each["severity"], each["rule"]) for each in found if each["field"] == "spec.replicas"]


def test_flux_replaces_no_variable_without_braces(kubectl_gate):
    files = {
        "flux.yaml": flux("web", "app", postBuild={"substitute": {"COUNT": "1"}}),
        "app/web.yaml": WEB.replace("replicas: 1", "replicas: $COUNT"),
    }

    found = report(kubectl_gate, "-R -f .", files)["findings"]

    assert [("error", "invalid")] == [
        (each["severity"], each["rule"]) for each in found if each["field"] == "spec.replicas"
    ]


def test_an_unknown_value_does_not_hide_the_other_errors(kubectl_gate):
    web = WEB.replace("replicas: 1", "replicas: ${COUNT/a/1}") + "            requests: {cpu: 2}\n"

    assert [("", "error", "invalid", "web.yaml", 16)] == findings(kubectl_gate, "-f web.yaml", {"web.yaml": web})


def test_flux_finds_a_path_through_an_artifact(kubectl_gate):
    copy = [{"from": "@git/base/**", "to": "@artifact/apps/"}]
    spec = {
        "sources": [{"alias": "git", "kind": "GitRepository", "name": "a"}],
        "artifacts": [{"name": "b", "copy": copy}],
    }
    objects = manifest("source.extensions.fluxcd.io/v1beta1", "ArtifactGenerator", "a", spec=spec)
    objects += flux("web", "./apps", sourceRef={"kind": "ExternalArtifact", "name": "b"})

    assert "Kustomization web (base)" in statuses(kubectl_gate, "-R -f .", {"flux.yaml": objects, "base/web.yaml": WEB})


@pytest.mark.parametrize(
    ("expected", "declaration"),
    [
        ([], helm_release(values={"count": 1}, chart={"valuesFiles": ["bad.yaml"]})),
        (["error"], helm_release(chart={"valuesFiles": ["bad.yaml"]})),
        (
            ["error"],
            helm_release(valuesFrom=[{"kind": "ConfigMap", "name": "a"}])
            + manifest("v1", "ConfigMap", "a", data={"values.yaml": "count: -1"}),
        ),
        (["warning"], helm_release(values={"count": -1}, valuesFrom=[{"kind": "Secret", "name": "a"}])),
        ([], helm_release(valuesFrom=[{"kind": "Secret", "name": "a"}])),
        (["error"], argo("a", "chart", helm={"valueFiles": ["../bad.yaml"]})),
        ([], argo("a", "chart", helm={"valueFiles": ["/bad.yaml"], "values": "count: 1"})),
        (
            ["error"],
            argo("a", "chart", helm={"valuesObject": {"count": 1}, "parameters": [{"name": "count", "value": "-1"}]}),
        ),
    ],
)
def test_a_declared_chart_gets_its_values(kubectl_gate, expected, declaration):
    found = findings(kubectl_gate, "-R -f .", {**CHART, "bad.yaml": "count: -1", "a.yaml": declaration})

    assert [(each, "invalid") for each in expected] == [(each.severity, each.rule) for each in found]


def test_argo_cd_reads_the_parameters_that_a_directory_overrides(kubectl_gate):
    files = {
        "a.yaml": argo("a", "chart"),
        "chart/.argocd-source-a.yaml": "helm: {parameters: [{name: count, value: '1'}]}",
    }

    assert "accepted" == statuses(kubectl_gate, "-R -f .", {**CHART, **files})["Application a (chart)"]


def test_argo_cd_deploys_the_applications_of_a_chart(kubectl_gate):
    applications = [
        argo("plain", "plain", directory={"exclude": "old.yaml"}),
        argo("prod", "prod", kustomize={"replicas": [{"name": "web", "count": "-1"}], "images": ["example.com/web:2"]}),
        argo("plugin", "staging", plugin={"name": "a"}),
        argo("remote", "elsewhere"),
    ]
    files = {
        **OVERLAYS,
        "apps/Chart.yaml": CHART["chart/Chart.yaml"],
        "apps/templates/all.yaml": "".join(applications),
        "plain/web.yaml": WEB,
        "plain/old.yaml": WEB,
    }

    assert {
        "Application plain (plain)": "accepted",
        "Application plugin (staging)": "not checked",
        "Application prod (prod)": "rejected",
        "Application remote": "not checked",
        "apps": "accepted",
        "plain": "accepted",
        "staging": "accepted",
    } == statuses(kubectl_gate, "-R -f .", files)


def test_the_line_of_a_plugin_says_how_to_check_its_output(kubectl_gate):
    application = argo("a", "app", {"destination": {"namespace": "shop"}}, plugin={"name": "kasane"})

    output = kubectl_gate("-R -f .", {"a.yaml": application, "app/web.yaml": BROKEN})[1]

    assert "it needs the plugin kasane, a command on the Argo CD server" in output
    assert "pipe its output into `kubectl gate -f - -n shop`" in output


@pytest.mark.parametrize(("remote", "status"), [("shop", "accepted"), ("other", "not checked")])
def test_a_path_of_another_repository_is_remote(kubectl_gate, remote, status):
    files = {
        ".git/config": f'[remote "origin"]\n\turl = git@example.com:{remote}',
        "a.yaml": argo("a", "b"),
        "b/web.yaml": WEB,
    }

    assert [status] == [
        value for name, value in statuses(kubectl_gate, "-R -f .", files).items() if "Application" in name
    ]


@pytest.mark.parametrize(
    ("errors", "options", "others"),
    [
        (1, [], {}),
        (0, ["CreateNamespace=true"], {}),
        (0, [], {"argo/shop.yaml": manifest("v1", "Namespace", "shop")}),
    ],
)
def test_a_namespace_may_come_from_the_tool_or_from_another_release(kubectl_gate, errors, options, others):
    spec = {"destination": {"namespace": "shop"}, "syncPolicy": {"syncOptions": options}}
    files = {"argo/a.yaml": argo("a", "b", spec), "b/web.yaml": WEB, ".c/c.yml": CLUSTER, **others}

    found = findings(kubectl_gate, "-R -f . --snapshot .c/c.yml", files)

    assert ["namespace-missing"] * errors == [each.rule for each in found if each.release == "Application a (b)"]


def application_set(generator, name, path, **source):
    source = {"repoURL": "https://example.com/shop.git", "path": path, **source}
    template = {"metadata": {"name": name}, "spec": {"destination": {}, "project": "default", "source": source}}
    return manifest(
        "argoproj.io/v1alpha1", "ApplicationSet", "all", spec={"generators": [generator], "template": template}
    )


GIT = {"repoURL": "https://example.com/shop.git", "revision": "HEAD"}
ENVIRONMENTS = {"list": {"elements": [{"env": "a"}, {"env": "b"}]}}


@pytest.mark.parametrize(
    ("generator", "name"),
    [
        (ENVIRONMENTS, "{{env}}"),
        (
            {"git": {**GIT, "directories": [{"path": "env/*"}, {"path": "env/old", "exclude": True}]}},
            "{{ .path.basename }}",
        ),
        ({"git": {**GIT, "files": [{"path": "env/*/settings.json"}]}}, "{{cluster.name}}"),
        (
            {"matrix": {"generators": [ENVIRONMENTS, {"git": {"directories": [{"path": "env/{{.env}}"}]}}]}},
            "{{index .path.segments 1}}",
        ),
    ],
)
def test_an_application_set(kubectl_gate, generator, name):
    files = {
        **CHART,
        **{f"env/{each}/settings.json": json.dumps({"cluster": {"name": each}}) for each in "ab"},
        "env/a/values.yaml": "count: 1",
        "env/b/values.yaml": "count: -1",
        "env/old/values.yaml": "",
        "set.yaml": application_set(generator, name, "chart", helm={"valueFiles": [f"../env/{name}/values.yaml"]}),
    }

    expected = {".": "accepted", "Application a (chart)": "accepted", "Application b (chart)": "rejected"}
    assert expected == statuses(kubectl_gate, "-R -f .", files)


@pytest.mark.parametrize(("generator", "name"), [({"clusters": {}}, "{{name}}"), (ENVIRONMENTS, "{{ .env | lower }}")])
def test_the_chart_of_an_unknown_application_set_may_need_its_values(kubectl_gate, generator, name):
    found = statuses(kubectl_gate, "-R -f .", {**CHART, "set.yaml": application_set(generator, name, "chart")})

    assert {".": "accepted", "ApplicationSet all": "not checked", "ApplicationSet all (chart)": "not checked"} == found


def test_a_chart_that_needs_values_gets_those_beside_it(kubectl_gate):
    files = {**CHART, "chart/ci/a-values.yaml": "count: 1", "chart/ci/b-values.yaml": "count: -1"}

    expected = {"chart with ci/b-values.yaml": "rejected", "chart with ci/a-values.yaml": "accepted"}
    assert expected == statuses(kubectl_gate, "-R -f .", files)


def test_the_root_of_another_branch_is_not_this_directory(kubectl_gate):
    files = {".git/config": "url = https://example.com/shop", "a.yaml": argo("a", ".", targetRevision="team")}

    assert {".": "accepted", "Application a": "not checked"} == statuses(kubectl_gate, "-R -f .", files)


@pytest.mark.parametrize(("name", "release"), [("flux-system", "Kustomization a (prod)"), ("other", "prod")])
def test_with_flux_a_kustomization_may_read_files_of_other_directories(kubectl_gate, name, release):
    files = {
        "a.yaml": flux("a", "prod", sourceRef={"kind": "OCIRepository", "name": name}),
        "prod/kustomization.yaml": "resources: [../base/web.yaml]",
        "base/web.yaml": BROKEN,
    }

    errors = [found for found in findings(kubectl_gate, "-R -f .", files) if found.severity == "error"]

    assert [(release, "error", "invalid", "base/web.yaml", 6)] == errors


def test_the_crd_of_another_release_applies(kubectl_gate):
    schema = {"type": "object", "properties": {"size": {"type": "integer"}}}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
    spec = {
        "group": "example.com",
        "names": {"kind": "Box", "plural": "boxes"},
        "scope": "Cluster",
        "versions": [version],
    }
    files = {
        "crds/kustomization.yaml": "resources: [box.yaml]",
        "crds/box.yaml": manifest(
            "apiextensions.k8s.io/v1", "CustomResourceDefinition", "boxes.example.com", spec=spec
        ),
        "app/box.yaml": manifest("example.com/v1", "Box", "a", size="large"),
    }

    assert {"app": "rejected", "crds": "accepted"} == statuses(kubectl_gate, "-R -f .", files)


@pytest.mark.parametrize("pattern", ["old", "./env/old/", "env/o*", "**/old/**", "env/**/old"])
def test_exclude(kubectl_gate, pattern):
    files = {**OVERLAYS, "env/old/web.yaml": BROKEN, "env/old/Chart.yaml": "["}

    assert ["prod", "staging"] == list(statuses(kubectl_gate, f"-R -f . --exclude {pattern}", files))


def test_a_pattern_without_effect_is_reported(kubectl_gate):
    assert "warning: the pattern ol excludes nothing\n" == kubectl_gate("-R -f . --exclude ol", {"old/a.yaml": WEB})[2]


def test_a_baseline_hides_only_the_findings_that_it_has(kubectl_gate):
    files = {**OVERLAYS, "base/web.yaml": BROKEN, "broken.yaml": "kind: Pod\na: ["}
    assert 2 == kubectl_gate("-R -f . --report old.json", files)[0]

    code, output, _errors = kubectl_gate(
        "-R -f ./ --baseline old.json --report new.json", {"base/web.yaml": f"\n{BROKEN}"}
    )

    assert (0, True) == (code, "3 more in the baseline" in output)
    Path("test").mkdir()
    Path("test/kustomization.yaml").write_text("resources: [../base]")
    assert [("test", "error", "invalid", "base/web.yaml", 7)] == findings(kubectl_gate, "-R -f . --baseline new.json")


@pytest.mark.parametrize(("found", "content"), [("is not JSON", "a"), ("is not a report of the gate", "[]")])
def test_an_invalid_baseline(kubectl_gate, found, content):
    error = f"error: --baseline: a.json {found} (expected an earlier report in the format json)\n"

    assert (2, "", error) == kubectl_gate("-f a.yaml --baseline a.json", {"a.yaml": WEB, "a.json": content})


def test_an_accepted_release_only_counts_its_notes(kubectl_gate):
    files = {"web.yaml": WEB.replace("replicas: 1", "replicas: ${COUNT/a/1}")}

    brief, verbose = (kubectl_gate(f"-f web.yaml {flag}", files)[1] for flag in ("", "-v"))

    assert (False, True, True) == ("unknown-value" in brief, "accepted (1 note;" in brief, "unknown-value" in verbose)


@pytest.mark.parametrize(
    ("expected", "arguments", "declaration"),
    [
        (", and kubectl rejects the object", "-f app", ""),
        (", and kubectl rejects the object", "-f app --server-side", ""),
        (", and Helm rejects the object", "--chart chart", ""),
        (", and Flux rejects the object", "-R -f . --exclude app", helm_release()),
        (", and Flux rejects the object", "-R -f . --exclude chart", flux("a", "app")),
        ("", "-R -f . --exclude chart", argo("a", "app")),
        (
            ", and Argo CD rejects the object",
            "-R -f . --exclude chart",
            argo("a", "app", {"syncPolicy": {"syncOptions": ["ServerSideApply=true"]}}),
        ),
    ],
)
def test_an_unknown_field_names_the_tool_that_rejects_it(kubectl_gate, expected, arguments, declaration):
    web = WEB + "  debug: true\n"
    files = {**CHART, "chart/templates/web.yaml": web, "app/web.yaml": web, "a.yaml": declaration}

    found = [each["message"] for each in report(kubectl_gate, arguments, files)["findings"] if each["rule"] == "trap"]

    assert [f"unknown-field: the API server drops this field{expected}"] == found


def test_an_unknown_field_that_the_tool_accepts_is_only_dropped(kubectl_gate):
    (found,) = report(kubectl_gate, "-f web.yaml", {"web.yaml": WEB + "  debug: null\n"})["findings"]

    assert ("warning", "unknown-field: the API server drops this field") == (found["severity"], found["message"])


@pytest.mark.parametrize("arguments", ["-R -f .", "-k prod"])
@pytest.mark.parametrize(
    ("expected", "kustomization"),
    [
        ("base/gone.yaml", "resources: [gone.yaml]"),
        ("base/it's gone.yaml", "resources: [it's gone.yaml]"),
        ("base/a/gone.yaml", "resources: [a/gone.yaml]"),
        ("gone", "resources: [../gone]"),
        ("gone", "components: [../gone]"),
        ("base/gone.yaml", "patches: [{path: gone.yaml}]"),
        ("base/gone.conf", "configMapGenerator: [{name: a, files: [gone.conf]}]"),
    ],
)
def test_a_missing_file_of_a_kustomization_is_named_once(kubectl_gate, arguments, expected, kustomization):
    files = {"base/kustomization.yaml": f"# gone\n{kustomization}", "prod/kustomization.yaml": "resources: [../base]"}

    (found,) = report(kubectl_gate, arguments, files)["findings"]

    assert f"{expected}: no such file or directory" == found["message"]
    assert {"file": "base/kustomization.yaml", "line": 2} == found["source"]


def test_a_missing_values_file_does_not_name_the_checkout(kubectl_gate):
    files = {**CHART, "a.yaml": argo("a", "chart", helm={"valueFiles": ["gone.yaml"]})}

    found = report(kubectl_gate, "-R -f .", files)["findings"][0]

    assert "its values file chart/gone.yaml does not exist" == found["message"]


@pytest.mark.parametrize("option", ["--baseline known.json", "--policy policy.yml"])
def test_a_release_that_does_not_build_is_never_accepted(kubectl_gate, option):
    files = {**CHART, "chart/templates/web.yaml": "{{ if }}", "policy.yml": "findings: {release-not-built: warning}"}
    kubectl_gate("-f chart --report known.json", files)

    code, output, _errors = kubectl_gate(f"-f chart {option}")

    assert 3 == code
    assert "not checked  chart\n             it does not build" in output


def test_a_misspelled_survive_key_is_the_problem(kubectl_gate):
    files = {"web.yaml": WEB, "c.yml": CLUSTER}

    code, _output, errors = kubectl_gate("-f web.yaml --snapshot c.yml --survive 1 --survive-key zone", files)

    assert (2, "error: --survive-key: no node has the label zone (expected a label of the nodes)\n") == (code, errors)


def test_a_file_that_a_build_reads_is_not_skipped(kubectl_gate):
    patch = "- {op: replace, path: /spec/replicas, value: 2}"
    files = {
        **OVERLAYS,
        **CHART,
        "prod/kustomization.yaml": "resources: [../base]\npatches: [{path: used.yaml, target: {name: web}}]",
        "prod/used.yaml": patch,
        "prod/unused.yaml": patch,
        "a.yaml": argo("a", "chart", helm={"valueFiles": ["../values.yaml"]}) + argo("b", "prod"),
        "values.yaml": "count: 1",
    }

    assert ["./prod/unused.yaml"] == report(kubectl_gate, "-R -f .", files)["skipped_files"]


@pytest.mark.parametrize(
    "transformer",
    [
        "commonAnnotations: {a b: c}",
        "commonLabels: {a: b c}",
        "labels: [{pairs: {a b: c}, includeTemplates: true}]",
        "namespace: Shop",
        "namePrefix: A_",
        pytest.param(f"nameSuffix: {'a' * 252}", id="nameSuffix"),
    ],
)
def test_a_finding_points_to_the_transformer_that_causes_it(kubectl_gate, transformer):
    files = {**OVERLAYS, "prod/kustomization.yaml": f"resources: [../base]\n{transformer}"}

    found = findings(kubectl_gate, "-k prod", files)

    assert {("prod/kustomization.yaml", 2)} == {(each.file, each.line) for each in found if each.rule == "invalid"}


def replacement(path, selection="select: {kind: Deployment, name: web}"):
    target = f"{{{selection}, fieldPaths: ['{path}'], options: {{create: true}}}}"
    return f"source: {{kind: ConfigMap, fieldPath: data.a}}\n  targets: [{target}]"


SETTINGS = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: ' b'}}"
BUILT_IN = "apiVersion: builtin\nkind: %sTransformer\nmetadata: {name: a}\n%s"
FIELD = "fieldSpecs: [{path: %s, create: true}]"
CONTAINER = "spec.template.spec.containers"


@pytest.mark.parametrize(
    ("place", "setting", "path"),
    [
        (("prod/kustomization.yaml", 4), "replacements:\n- %s", f"{CONTAINER}.[name=web].imagePullPolicy"),
        (("prod/kustomization.yaml", 4), "replacements:\n- %s", "metadata.labels.[example.com/a]"),
        (("prod/list.yaml", 2), "replacements: [{path: list.yaml}]", f"{CONTAINER}.0.imagePullPolicy"),
        (("prod/one.yaml", 2), "replacements: [{path: one.yaml}]", f"{CONTAINER}.*.imagePullPolicy"),
        (("prod/t.yaml", 6), "transformers: [t.yaml]", "metadata.namespace"),
    ],
)
def test_a_finding_points_to_the_replacement(kubectl_gate, path, place, setting):
    files = {
        "prod/kustomization.yaml": "resources: [../base, a.yaml]\n" + setting.replace("%s", replacement(path)),
        "prod/a.yaml": SETTINGS,
        "prod/list.yaml": f"- {replacement(path)}",
        "prod/one.yaml": f"  {replacement(path)}",
        "prod/t.yaml": BUILT_IN % ("Replacement", f"replacements:\n- {replacement(path)}"),
    }

    found = findings(kubectl_gate, "-k prod", {**OVERLAYS, **files})

    assert {place} == {(each.file, each.line) for each in found if each.rule == "invalid"}


@pytest.mark.parametrize(
    "harmless",
    [
        replacement(f"{CONTAINER}.0.workingDir"),
        replacement(f"{CONTAINER}.0.imagePullPolicy", "select: {name: db}"),
        replacement(f"{CONTAINER}.0.imagePullPolicy", "select: {kind: Deployment}, reject: [{name: web}]"),
    ],
)
def test_a_finding_does_not_point_to_a_harmless_replacement(kubectl_gate, harmless):
    files = {
        "base/web.yaml": WEB + "          imagePullPolicy: Maybe",
        "prod/kustomization.yaml": f"resources: [../base, a.yaml]\nreplacements:\n- {harmless}",
        "prod/a.yaml": SETTINGS,
    }

    assert {"base/web.yaml"} == {each.file for each in findings(kubectl_gate, "-k prod", {**OVERLAYS, **files})}


@pytest.mark.parametrize(
    ("place", "kind", "setting"),
    [
        (("prod/t/t.yaml", 4), "Annotations", "annotations: {a b: c}\n" + FIELD % "metadata/annotations"),
        (("prod/t/t.yaml", 4), "Label", "labels: {a: b c}\n" + FIELD % "metadata/labels"),
        (("prod/t/t.yaml", 4), "Prefix", "prefix: A_\n" + FIELD % "metadata/name"),
        (("prod/t/t.yaml", 4), "ReplicaCount", "replica: {name: web, count: -1}\n" + FIELD % "spec/replicas"),
        (("prod/count.yaml", 5), "Patch", "path: count.yaml"),
        (("prod/count.yaml", 5), "PatchStrategicMerge", "paths: [count.yaml]"),
        (
            ("prod/t/t.yaml", 4),
            "PatchJson6902",
            "jsonOp: '- {op: add, path: /spec/replicas, value: -1}'\ntarget: {kind: Deployment, name: web}",
        ),
    ],
)
def test_a_finding_points_to_the_configuration_of_a_transformer(kubectl_gate, place, kind, setting):
    files = {
        "prod/kustomization.yaml": "{resources: [../base], transformers: [t]}",
        "prod/t/kustomization.yaml": "resources: [t.yaml]",
        "prod/t/t.yaml": BUILT_IN % (kind, setting),
        "prod/count.yaml": PATCH % "replicas: -1",
    }

    found = findings(kubectl_gate, "-k prod", {**OVERLAYS, **files})

    assert {place} == {(each.file, each.line) for each in found if each.rule == "invalid"}


def test_a_finding_points_to_an_inline_transformer(kubectl_gate):
    transformer = "{apiVersion: builtin, kind: NamespaceTransformer, metadata: {name: a, namespace: Shop}}"
    files = {"prod/kustomization.yaml": f"resources: [../base]\ntransformers:\n- |\n  {transformer}"}

    found = findings(kubectl_gate, "-k prod", {**OVERLAYS, **files})

    assert {("prod/kustomization.yaml", 4)} == {(each.file, each.line) for each in found if each.rule == "invalid"}


def test_a_finding_does_not_point_to_a_harmless_transformer(kubectl_gate):
    files = {
        "base/web.yaml": WEB.replace("name: web", "name: Web\n  annotations: {a b: c}", 1),
        "prod/kustomization.yaml": "{resources: [../base], commonAnnotations: {a: a b}, namePrefix: a-}",
    }

    assert {"base/web.yaml"} == {each.file for each in findings(kubectl_gate, "-k prod", {**OVERLAYS, **files})}


def admission_policy():
    version, kind = "admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy"
    rule = {"apiGroups": ["apps"], "apiVersions": ["v1"], "operations": ["*"], "resources": ["deployments"]}
    spec = {"matchConstraints": {"resourceRules": [rule]}, "validations": [{"expression": "false"}]}
    binding = {"policyName": "none", "validationActions": ["Deny"]}
    return manifest(version, kind, "none", spec=spec) + manifest(version, f"{kind}Binding", "none", spec=binding)


@pytest.mark.parametrize(
    ("expected", "options"),
    [
        ([("guard", "note", "admission-not-checked")], ""),
        ([("guard", "error", "admission-not-checked")], "--policy policy.yml"),
        ([("prod", "error", "admission-denied")], "--snapshot cluster.yml"),
    ],
)
def test_an_admission_policy_of_another_release_is_named(kubectl_gate, expected, options):
    files = {
        **OVERLAYS,
        "guard/a.yaml": admission_policy(),
        "cluster.yml": admission_policy() + CLUSTER,
        "policy.yml": "findings: {admission-not-checked: error}",
    }

    found = report(kubectl_gate, f"-R -f base -f prod -f guard {options}", files)["findings"]

    assert expected == [
        (each["release"], each["severity"], each["rule"]) for each in found if each["rule"] != "unknown"
    ]


def test_the_fix_for_an_admission_policy_of_the_release_needs_no_cluster(kubectl_gate):
    found, _note = report(kubectl_gate, "-k base", {**OVERLAYS, "base/web.yaml": admission_policy() + WEB})["findings"]

    assert "change the manifest, or the policy in base/web.yaml" == found["fix"]


@pytest.mark.parametrize(
    ("expected", "query"), [("ref=v1.2&token=xxxxx", "ref=v1.2&token=abc"), ("ref=xxxxx", "ref=v1?token=abc")]
)
def test_a_remote_source_shows_its_revision(kubectl_gate, expected, query):
    files = {"a/kustomization.yaml": f"resources: ['https://example.com/a?{query}']"}

    (found,) = report(kubectl_gate, "-R -f .", files)["findings"]

    assert f"its source is remote: https://example.com/a?{expected}" in found["message"]


@pytest.mark.parametrize(
    "field",
    [
        "    env: [{name: A}, {name: A}]",
        "    ports: [{containerPort: 80}, {containerPort: 80}]",
        "imagePullSecrets: [{name: a}, {name: a}]",
    ],
)
def test_a_duplicate_entry_is_one_finding(kubectl_gate, field):
    found = findings(kubectl_gate, "-f a.yaml --server-side", {"a.yaml": f"{WEB}      {field}"})

    assert ["apply-rejects-value"] == [each.rule for each in found]
