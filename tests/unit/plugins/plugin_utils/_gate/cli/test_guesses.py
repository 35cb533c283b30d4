# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the gate guesses about a chart, or lacks for a kustomization, is no error of the user."""

from __future__ import annotations

import json
import subprocess

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import findings, report
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import (
    WEB,
    argo,
    manifest,
)

IMAGE = "example.com/web:1"
SERVICE = manifest("v1", "Service", "web", spec={"selector": {"app": "web"}, "ports": [{"port": 80}]})
WITH_IMAGE = WEB.replace(IMAGE, '"{{ .Values.a }}:1"')


def chart(template, values="{}", name="web"):
    metadata = f"{{apiVersion: v2, name: {name}, version: 1.0.0}}"
    return {"Chart.yaml": metadata, "templates/web.yaml": template, "values.yaml": values}


def status(kubectl_gate, files, arguments="-R -f ."):
    return report(kubectl_gate, arguments, files)["status"]


def in_namespace(text, namespace):
    return text.replace('"metadata": {', f'"metadata": {{"namespace": "{namespace}", ')


@pytest.mark.parametrize(
    ("template", "default"),
    [
        (WITH_IMAGE, "yourImage"),
        (WITH_IMAGE, "<image>"),
        (WEB.replace("memory: 1Gi", 'memory: "{{ .Values.a }}"'), "changeme"),
        (WEB.replace("  name: web\nspec", '  name: web\n  labels: {team: "{{ .Values.a }}"}\nspec'), "your team"),
    ],
    ids=["a part of an image", "an image in brackets", "a quantity", "a label"],
)
def test_a_placeholder_in_the_defaults_needs_more_values(kubectl_gate, template, default):
    assert "incomplete" == status(kubectl_gate, chart(template, f"a: {default}"))


def test_a_placeholder_in_the_defaults_of_a_subchart_needs_more_values(kubectl_gate):
    subchart = {f"charts/db/{name}": text for name, text in chart(WITH_IMAGE, "a: yourImage", "db").items()}

    assert "incomplete" == status(kubectl_gate, {**chart(""), **subchart})


def test_an_invalid_default_stays_on_the_screen(kubectl_gate):
    found = findings(kubectl_gate, "-R -f .", chart(WITH_IMAGE, "a: yourImage"))

    assert [("warning", "container-never-starts", "values.yaml", 1)] == [each[1:] for each in found]


@pytest.mark.parametrize(
    "template",
    [
        (
            "{apiVersion: v1, kind: Secret, metadata: {name: a}, type: kubernetes.io/dockerconfigjson,"
            " data: {.dockerconfigjson: {{ .Values.a }} }}"
        ),
        (
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a},"
            " spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: {{ .Values.a }} }}}}"
        ),
    ],
    ids=["a Secret", "a claim"],
)
def test_an_empty_default_needs_more_values_whatever_the_message(kubectl_gate, template):
    assert "incomplete" == status(kubectl_gate, chart(template))


@pytest.mark.parametrize(
    "files",
    [
        chart(WEB.replace(IMAGE, "yourImage"), "a: yourImage"),
        chart(WEB.replace(IMAGE, '"Web:{{ .Values.a }}"'), "a: stable"),
        chart(WEB.replace("limits:", 'requests: {memory: "{{ .Values.a }}"}\n            limits:'), "a: 2Gi"),
        {**chart(WITH_IMAGE, "a: yourImage"), "values-prod.yaml": "a: yourImage"},
        {**chart(WITH_IMAGE, "a: yourImage"), ".kubectl-gate.yaml": "entry_points: [{path: .}]"},
        {"web.yaml": WEB.replace(IMAGE, "yourImage")},
    ],
    ids=["the template", "beside a valid default", "a request", "an environment", "an entry point", "plain YAML"],
)
def test_an_error_that_is_no_invalid_default_stays_one(kubectl_gate, files):
    assert "rejected" == status(kubectl_gate, files)


def test_a_release_is_named_after_its_chart(kubectl_gate):
    template = WEB.replace("matchLabels: {app: web}", 'matchLabels: {app: "{{ .Release.Name }}"}')

    assert "accepted" == status(kubectl_gate, chart(template))


@pytest.mark.parametrize("name", ["My_Chart", "a" * 54])
def test_a_chart_whose_name_suits_no_release_is_still_checked(kubectl_gate, name):
    assert "accepted" == status(kubectl_gate, chart(WEB, name=name))


def test_a_name_that_is_too_long_only_with_that_of_the_chart_needs_the_real_one(kubectl_gate):
    service = manifest("v1", "Service", "{{ .Release.Name }}-" + "a" * 60, spec={"ports": [{"port": 80}]})

    assert "incomplete" == status(kubectl_gate, chart(service))


def test_hooks_whose_order_depends_on_the_name_need_the_real_one(kubectl_gate):
    container = {"name": "a", "image": IMAGE, "envFrom": [{"configMapRef": {"name": "settings"}}]}
    hooks = manifest("v1", "Pod", "{{ .Release.Name }}-a", spec={"containers": [container], "restartPolicy": "Never"})
    hooks += manifest("v1", "ConfigMap", "settings")
    hooks = hooks.replace('"metadata": {', '"metadata": {"annotations": {"helm.sh/hook": "pre-install"}, ')

    assert "incomplete" == status(kubectl_gate, chart(hooks, name="api"))


MONITOR = in_namespace(manifest("example.com/v1", "Monitor", "web"), "monitoring")
SETTINGS = manifest("v1", "ConfigMap", "web")


@pytest.mark.parametrize(
    ("expected", "others", "flags"),
    [
        ("shop", in_namespace(SERVICE, "shop"), ""),
        ("shop", in_namespace(SERVICE, "shop") + in_namespace(SETTINGS, "{{ .Release.Namespace }}"), ""),
        ("default", in_namespace(SERVICE, "shop") + in_namespace(SETTINGS, "default"), ""),
        ("default", in_namespace(SERVICE, "shop"), "-n default"),
        ("default", MONITOR, ""),
    ],
    ids=["one object", "and that of the release", "and default", "the user's", "a custom resource"],
)
def test_a_chart_gets_the_namespace_that_its_objects_name(kubectl_gate, expected, others, flags):
    (pod,) = report(kubectl_gate, f"-R -f . {flags}", chart(others + WEB))["pods"]

    assert expected == pod["namespace"]


USER = WEB + "          env: [{name: A, valueFrom: {secretKeyRef: {name: web, key: a}}}]\n"


def overlay(generator="envs: [.env]", more=""):
    kustomization = f"resources: [web.yaml]\nsecretGenerator: [{{name: web, {generator}}}]\n{more}"
    return {"k8s/prod/kustomization.yaml": kustomization, "k8s/prod/web.yaml": USER, ".gitignore": ".env"}


@pytest.mark.parametrize(
    "generator", ["envs: [.env]", "envs: [.env, more/.env], literals: [b=c]", "files: [a=.env]", "env: .env"]
)
def test_the_keys_of_an_ignored_file_are_unknown(kubectl_gate, generator):
    found = report(kubectl_gate, "-R -f .", overlay(generator))["findings"]

    assert [("note", "unknown-value")] == [(each["severity"], each["rule"]) for each in found]


def test_an_overlay_is_checked_without_an_ignored_file(kubectl_gate):
    files = {**overlay(), "k8s/prod/web.yaml": USER.replace("replicas: 1", "replicas: -1")}

    assert ["invalid"] == [each.rule for each in findings(kubectl_gate, "-R -f .", files)]


def test_a_file_with_an_example_is_left_to_the_user(kubectl_gate):
    assert "accepted" == status(kubectl_gate, {**overlay(), ".gitignore": "", "k8s/prod/.env.example": "a="})


@pytest.mark.parametrize(
    "files",
    [
        overlay("envs: [.env, setings.env]"),
        overlay(more="patches: [{path: old/.env}]"),
        {**overlay(), "root/a.yaml": argo("a", "k8s/prod")},
    ],
    ids=["another file", "no input of a generator", "Argo CD"],
)
def test_any_other_missing_file_is_an_error(kubectl_gate, files):
    assert ["release-not-built"] == [each.rule for each in findings(kubectl_gate, "-R -f .", files)]


def test_an_ignored_file_that_exists_is_read(kubectl_gate):
    found = findings(kubectl_gate, "-R -f .", {**overlay(), "k8s/prod/.env": "b=c"})

    assert ["configuration-key-missing"] == [each.rule for each in found]


def test_a_replacement_from_an_ignored_file_leaves_the_overlay_unchecked(kubectl_gate):
    target = {"select": {"kind": "Deployment"}, "fieldPaths": ["metadata.name"]}
    replacement = {"source": {"kind": "Secret", "fieldPath": "data.a"}, "targets": [target]}

    assert "incomplete" == status(kubectl_gate, overlay(more=f"replacements: [{json.dumps(replacement)}]"))


@pytest.mark.parametrize(
    ("outer", "inner"),
    [
        ("*.env", ""),
        ("/.env", ""),
        ("k8s/*/secret/.env", ""),
        ("k8s/*.env", ""),
        ("**/prod/**/.env", ""),
        ("secret/", ""),
        (".env/", ""),
        ("# .env", ""),
        (".env*\n!.env", ""),
        (".env", "!.env"),
        ("secret", "!.env"),
        ("", "/secret/.env"),
    ],
)
def test_the_gate_ignores_what_git_ignores(kubectl_gate, outer, inner):
    files = {**overlay("envs: [secret/.env]"), ".gitignore": outer, "k8s/prod/.gitignore": inner}
    subprocess.run(["git", "init", "-q"], check=True)

    code = kubectl_gate("-f k8s/prod", {**files, "k8s/prod/secret/README": ""})[0]

    assert subprocess.run(["git", "check-ignore", "-q", "k8s/prod/secret/.env"], check=False).returncode == code


@pytest.mark.parametrize("names", ["a", "ab"], ids=["one chart", "several charts"])
def test_the_screen_quotes_the_first_error_that_other_values_might_resolve(kubectl_gate, names):
    files = {}
    for name in names:
        files.update({f"{name}/{file}": text for file, text in chart(WEB.replace(IMAGE, "{{ .Values.a }}")).items()})

    screen = " ".join(kubectl_gate("-R -f .", files)[1].split())

    assert "a/templates/web.yaml: containers[0].image: Required value" in screen
