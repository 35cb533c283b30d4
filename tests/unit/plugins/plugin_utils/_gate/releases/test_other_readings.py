# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where Flux, Argo CD or kubectl may read a repository differently, an unwaivable rule still holds."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import (
    application_set,
    argo,
    flux,
    helm_release,
    manifest,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.releases.test_hidden_objects import (
    BAD,
    CHART,
    COMPONENT,
    CONFIG,
    EMPTY_CHART,
    FIELD,
    GOOD,
    OTHER,
    POD,
    SECRET,
    SETTINGS,
    UNLISTED,
    annotated,
    check,
    hook,
    patches,
    settings,
    source,
)

__all__ = ["check"]

PRIVILEGED = ["policy/privileged"]
TWICE = "".join(f"  {line}\n" for line in f"kind: Pod\n{BAD}".splitlines())
UNPARSED = {
    "an indented duplicate key": TWICE,
    "escaped keys": TWICE.replace("kind", '"\\x6bind"').replace("metadata", '"\\x6detadata"'),
    "after a document that is no object": f"a: b\n---\n{TWICE}",
    "after the settings of a tool": f"{{apiVersion: skaffold/v4, kind: Config}}\n---\n{TWICE}",
}


@pytest.mark.parametrize("text", UNPARSED.values(), ids=UNPARSED)
def test_a_file_that_the_gate_cannot_parse_is_not_skipped(check, text):
    assert "unreadable" in check({"app/a.yaml": OTHER, "app/web.yaml": text})[0]


def test_a_file_that_the_gate_cannot_parse_is_not_taken_for_test_data(check):
    assert ["unreadable"] == check({**CHART, "tests/web.yaml": TWICE})[0]


def test_argo_cd_deploys_a_file_that_the_gate_cannot_parse(check):
    files = {"a.yaml": argo("a", "app"), "app/a.yaml": OTHER, "app/web.yaml": UNPARSED["escaped keys"]}

    assert ["unreadable"] == check(files, unwaivable="")[0]


def test_an_indented_manifest_is_unreadable_without_a_policy(kubectl_gate):
    assert "duplicate key" in kubectl_gate("-R -f .", {"a.yaml": OTHER, "web.yaml": TWICE})[1]


def test_a_file_without_any_kind_hides_nothing(check):
    assert ([], "") == check({"app/a.yaml": OTHER, "tsconfig.json": '{"a": 1, // comment\n}'})


def application(**helm):
    return {**CHART, "a.yaml": argo("a", "chart", helm=helm)}


def parameters(*pairs):
    return [{"name": name, "value": value} for name, value in pairs]


def own_template(condition, **helm):
    return {**application(**helm), "chart/templates/web.yaml": POD % f"{{{{ {condition} }}}}"}


REVIVED = [{"op": "add", "path": FIELD, "value": True}, {"op": "remove", "path": "/metadata/annotations/helm.sh~1hook"}]
REVIVER = [{"kustomize": {"patches": [{"target": {"kind": "Pod"}, "patch": json.dumps(REVIVED)}]}}]
POSING = {
    "apiVersion": "kustomize.toolkit.fluxcd.io/v1",
    "apiversion": "kustomize.config.k8s.io/v1beta1",
    "kind": "Kustomization",
    "resources": ["web.txt"],
}
POSER = {"app/kustomization.yaml": json.dumps(POSING), "app/web.txt": BAD}
STAND_INS = "secret_values: {'*': {root: false}}"
FOUND = {
    "a stand-in under the values": {
        **CHART,
        "a.yaml": helm_release(valuesFrom=[SECRET], values={"root": True}),
        CONFIG: STAND_INS,
    },
    "a post-renderer revives a test": hook(annotated(GOOD, helm="test"), helm_release(postRenderers=REVIVER)),
    "a kustomization poses as an object of Flux": POSER,
    "the same below Flux": {**POSER, "a.yaml": flux("a", "app")},
    "the last name is that of a chart": {
        **own_template("true"),
        "chart/kustomization.yaml": "resources: [a.yaml]",
        "chart/a.yaml": OTHER,
        "chart/zChart.yaml": "",
    },
    "a comma in exclude": {
        "a.yaml": argo("a", "app", directory={"exclude": "a.jsonnet,b"}),
        "app/a.jsonnet": json.dumps(
            {
                "apiVersion": "v1",
                "kind": "Pod",
                "metadata": {"name": "a"},
                "spec": {"containers": [{"name": "a", "image": "a:1", "securityContext": {"privileged": True}}]},
            }
        ),
    },
    "the namespace of Helm": own_template('eq .Release.Namespace "other"', namespace="other"),
    "the version of Helm": own_template('eq .Capabilities.KubeVersion.Minor "20"', kubeVersion="1.20.0"),
    "a parameter that is no list": application(
        valuesObject={"root": True}, parameters=parameters(("a", "{a},root=false"))
    ),
    "a parameter that is replaced": application(
        valuesObject={"root": True}, parameters=parameters(("a", "{a},root=false,b={b}"), ("a", "1"))
    ),
    "an empty valuesObject": {**application(valuesObject={}, values="root: false"), "chart/values.yaml": "root: true"},
    "a template in a key": {
        **CHART,
        "a.yaml": application_set(
            {"list": {"elements": [{"key": "root"}]}}, "a", "chart", helm={"valuesObject": {"{{key}}": True}}
        ),
    },
    "an entry point becomes a chart": {
        "root/Chart.yaml": EMPTY_CHART["chart/Chart.yaml"],
        "root/kustomization.yaml": "resources: [web.yaml]",
        "root/web.yaml": BAD,
    },
    "an entry point declares other settings": {"a.yaml": flux("a", "root", **patches(False)), "root/web.yaml": BAD},
}


@pytest.mark.parametrize("files", FOUND.values(), ids=FOUND)
def test_the_pod_is_found(check, files):
    assert PRIVILEGED == check(files, has_entry_point=True)[0]


def marked(text, key, value):
    return text.replace('"metadata": {', f'"metadata": {{"annotations": {json.dumps({key: value})}, ', 1)


def with_component(path, **spec):
    declaration = flux("a", "app", components=[f"../{path}"], ignoreMissingComponents=True)
    return {
        "a.yaml": declaration,
        "app/web.yaml": BAD,
        f"{path}/kustomization.yaml": COMPONENT,
        "source.yaml": source(**spec),
    }


DISARMED = flux("a", "app", **patches(False))
SSA = "kustomize.toolkit.fluxcd.io/ssa"
TARGET = {**SETTINGS, "valuesKey": "root", "targetPath": "root"}
BOTH = settings(**{"root": "false", "values.yaml": "root: true"})
UNSEEN = {
    "ignored values": (
        "leave out chart/values.yaml",
        {**CHART, "a.yaml": helm_release(), "chart/values.yaml": "", ".sourceignore": "values.yaml"},
    ),
    "an ignored file of a template": (
        "leave out chart/safe.png",
        {**hook(POD % '{{ empty (.Files.Get "safe.png") }}'), "chart/safe.png": "a"},
    ),
    "a default exclusion": ("leave out .github/safe", with_component(".github/safe")),
    "a sparse checkout": ("leave out safe", with_component("safe", sparseCheckout=["app"])),
    "a path above the root": ("leaves the repository", {"a.yaml": flux("a", "../shop/app")}),
    "a component above the root": (
        "leaves the repository",
        {"a.yaml": flux("a", "app", components=["../../shop/b"]), "app/web.yaml": GOOD},
    ),
    "a values file above the root": (
        "leaves the repository",
        {**CHART, "a.yaml": helm_release(chart={"valuesFiles": ["../shop/a.yaml"]})},
    ),
    "patches that never arrive": (
        "keep an earlier",
        {"a.yaml": marked(DISARMED, SSA, "IfNotPresent"), "app/web.yaml": BAD},
    ),
    "values that never arrive": (
        "keep an earlier ConfigMap",
        {**CHART, "a.yaml": helm_release(valuesFrom=[TARGET]), "b.yaml": marked(BOTH, SSA, "ignore")},
    ),
    "a suspended parent": (
        "is suspended",
        {"a.yaml": flux("b", "far", suspend=True), "far/a.yaml": DISARMED, "app/web.yaml": BAD},
    ),
    "values after a targetPath": (
        "its targetPath",
        {**CHART, "a.yaml": helm_release(valuesFrom=[TARGET, SETTINGS]), "b.yaml": BOTH},
    ),
    "a stand-in over a ConfigMap": (
        "stand-ins replace",
        {**CHART, "a.yaml": helm_release(valuesFrom=[SETTINGS, SECRET]), "b.yaml": BOTH, CONFIG: STAND_INS},
    ),
    "empty settings of another tool": (
        "the field directory",
        {**UNLISTED, "a.yaml": argo("a", "app"), "app/.argocd-source.yaml": "directory: {}"},
    ),
    "unreadable overrides": ("is unreadable", {**application(), "chart/.argocd-source.yaml": "a: ["}),
    "parameters in any order": (
        "in any order",
        application(parameters=parameters(("root", "true"), ("a", "{a},root=false,b={b}"))),
    ),
    "an unknown field of a source": (
        "source.directory.disableExtensionFilter",
        {"a.yaml": argo("a", "app", directory={"disableExtensionFilter": True}), "app/web.txt": BAD},
    ),
    "an unknown field of Flux": (
        "spec.upgrade.preserveValues",
        {**CHART, "a.yaml": helm_release(upgrade={"preserveValues": True})},
    ),
    "a template without its end": (
        "does not evaluate {{",
        {"a.yaml": application_set({"list": {"elements": [{}]}}, "a", "{{" + " " * 50_000)},
    ),
    "manifests in an entry point with a chart": (
        "may be no chart",
        {
            "app/Chart.yaml": EMPTY_CHART["chart/Chart.yaml"],
            "app/web.yaml": BAD,
            CONFIG: "entry_points: [{path: app, name: a, namespace: a}]",
        },
    ),
}


@pytest.mark.parametrize(("reason", "files"), UNSEEN.values(), ids=UNSEEN)
def test_the_release_is_not_checked(check, reason, files):
    assert reason in check(files, has_entry_point=True)[1]


ORDINARY = {
    "a chart with an icon": {**CHART, "a.yaml": helm_release(), "chart/icon.png": "", "chart/.gitignore": ""},
    "a sparse checkout of all that it needs": with_component("safe", sparseCheckout=["app", "./safe/"]),
    "a targetPath beside other values": {
        **CHART,
        "a.yaml": helm_release(valuesFrom=[TARGET], values={"a": 1}),
        "b.yaml": BOTH,
    },
    "parameters with lists and commas": application(
        parameters=parameters(("a.b", "{a,b}"), ("a.c[0]", "a,b"), ("a.c[1]", "="))
    ),
    "a list in exclude": {
        "a.yaml": argo("a", "app", directory={"exclude": "{a.jsonnet,b}"}),
        "app/a.jsonnet": "error 'a'",
        "app/a.yaml": OTHER,
    },
}


@pytest.mark.parametrize("files", ORDINARY.values(), ids=ORDINARY)
def test_ordinary_settings_are_checked(check, files):
    assert ([], "") == check(files, has_entry_point=True)


def test_a_cluster_that_declares_itself_is_one_release(kubectl_gate, check):
    check({"a.yaml": flux("a", "root"), "root/web.yaml": GOOD}, has_entry_point=True)

    assert "1 pod template:" in kubectl_gate("-R -f . --policy policy.yml")[1]


def test_a_test_that_a_post_renderer_keeps_is_not_installed(check):
    declaration = helm_release(postRenderers=[{"kustomize": patches(True)}])

    assert ([], "") == check(hook(annotated(GOOD, helm="test"), declaration), unwaivable="")


def listed(*specs):
    pods = [{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": spec} for spec in specs]
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": pods})


CONTAINERS = {"containers": [{"name": "a", "image": "a:1", "securityContext": {"privileged": True}}]}
EXCUSES = {
    "an invalid twin": {**UNLISTED, "app/web.yaml": "", "examples/a.yaml": listed(CONTAINERS, {"containers": []})},
    "a Secret": {**CHART, "a.yaml": helm_release(valuesFrom=[SECRET], values={"root": True})},
}


@pytest.mark.parametrize("files", EXCUSES.values(), ids=EXCUSES)
def test_no_guess_lowers_an_unwaivable_rule(check, files):
    assert PRIVILEGED == check(files, has_entry_point=True)[0]


FRAGMENT = manifest("apps/v1", "Deployment", "a", spec={"replica": 1})
PLACEHOLDER = GOOD + "      env: [{name: '${A}', value: a}, {name: '${A}', value: b}]"


@pytest.mark.parametrize(
    ("rule", "text"), [("trap", FRAGMENT), ("api-warning", PLACEHOLDER)], ids=["a fragment", "a placeholder"]
)
@pytest.mark.parametrize("is_unwaivable", [False, True])
def test_only_a_waivable_finding_is_dropped(kubectl_gate, rule, text, is_unwaivable):
    files = {"patches/a.yaml": text, "policy.yml": f"unwaivable: [{rule if is_unwaivable else 'waiting'}]"}

    assert is_unwaivable == (f" {rule} " in kubectl_gate("-f patches --policy policy.yml -v", files)[1])
