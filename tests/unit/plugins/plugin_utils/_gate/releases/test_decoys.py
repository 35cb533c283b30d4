# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an author adds beside an object, such as an overlay or a Secret, does not lift a rule that no waiver lifts."""

from __future__ import annotations

import json
import re

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import report
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import (
    argo,
    flux,
    helm_release,
    manifest,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.releases.test_hidden_objects import (
    CHART,
    COMPONENT,
    CONFIG,
    GOOD,
    OPTIONAL,
    POD,
    RULES,
    SECRET,
    WITH_SECRET,
    check,
    kustomization,
    patches,
    substituted,
)

__all__ = ["check"]

BAD_CHART = {**CHART, "chart/values.yaml": "root: true"}
OVERLAY = {**kustomization(), "decoy/kustomization.yaml": json.dumps({"resources": ["../app"], **patches(False)})}
HELMFILE = {**BAD_CHART, "helmfile.yaml": "releases: [{name: a, chart: ./chart, values: [{root: false}]}]"}
DECOYS = {
    "a Kustomization": ("decoy", {**kustomization(), "decoy/a.yaml": flux("a", "app", **patches(False))}),
    "a cluster that manages itself": (
        "decoy",
        {**kustomization(), "decoy/a.yaml": flux("self", "decoy") + flux("a", "app", **patches(False))},
    ),
    "an Application": ("decoy", {**kustomization(), "decoy/a.yaml": argo("a", "app", kustomize=patches(False))}),
    "a HelmRelease": ("decoy", {**BAD_CHART, "decoy/a.yaml": helm_release(values={"root": False})}),
    "an overlay": ("decoy", OVERLAY),
    "a values file": (
        "chart, name: chart, namespace: default, values: [chart/values-a.yaml]",
        {**BAD_CHART, "chart/values-a.yaml": "root: false"},
    ),
}


@pytest.mark.parametrize(("entry", "files"), DECOYS.values(), ids=DECOYS)
def test_a_root_that_disarms_other_files_counts_only_as_an_entry_point(check, kubectl_gate, entry, files):
    errors, reasons = check(files)
    proposal = f"- {{path: {entry}}}"

    assert [] == errors
    assert "no entry point leads to it" in reasons
    assert proposal in kubectl_gate("-R -f . --policy policy.yml")[1]
    assert ([], "") == check({**files, CONFIG: f"entry_points:\n{proposal}"})


def test_a_decoy_does_not_replace_an_entry_point(check):
    assert (["policy/privileged"], "") == check({**OVERLAY, CONFIG: "entry_points: [{path: app}]"})


def test_a_helmfile_counts_if_the_command_names_it(check):
    assert "no entry point leads to it" in check(HELMFILE)[1]
    assert ([], "") == check(HELMFILE, flags="-f helmfile.yaml")


@pytest.mark.parametrize("flags", ["-k decoy", "--chart chart --values chart/values-a.yaml --release-name a -n a"])
def test_what_the_command_names_needs_no_entry_point(kubectl_gate, flags):
    files = {**OVERLAY, **BAD_CHART, "chart/values-a.yaml": "root: false"}
    files["policy.yml"] = f"{RULES}unwaivable: [policy/*]"

    assert 0 == kubectl_gate(f"{flags} --policy policy.yml", files)[0]


@pytest.mark.parametrize("settings", ["name: a", "namespace: a"])
def test_a_chart_needs_its_name_and_its_namespace(check, settings):
    assert "is a guess" in check({**CHART, CONFIG: f"entry_points: [{{path: chart, {settings}}}]"})[1]


def test_a_component_that_nothing_uses_does_not_hide_its_base(check):
    component = {"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component", "resources": ["../app"]}

    assert "this component" in check({**kustomization(), "decoy/kustomization.yaml": json.dumps(component)})[1]


def test_a_component_that_only_flux_uses_is_checked(check):
    files = {
        **kustomization(),
        "safe/kustomization.yaml": COMPONENT,
        "a.yaml": flux("a", "app", components=["../safe"]),
    }

    assert ([], "") == check(files, has_entry_point=True)


@pytest.mark.parametrize("path", ["app", "app/a.yaml"])
def test_plain_manifests_do_not_hide_what_a_controller_deploys(kubectl_gate, path):
    files = {
        "app/a.yaml": manifest("helm.cattle.io/v1", "HelmChart", "a", spec={"chart": "a"}),
        "policy.yml": f"{RULES}unwaivable: [policy/*]",
    }

    assert 3 == kubectl_gate(f"-f {path} --policy policy.yml", files)[0]


def test_a_kustomization_of_its_own_files_needs_no_entry_point(check):
    assert ([], "") == check(kustomization(**patches(False)))


STAND_INS = "entry_points: [{path: root, variables: {A: 'false'}}]\nsecret_values: {'*': {}}\n"
PLAIN = manifest("v1", "Secret", "settings", stringData={"values.yaml": "CONTENT"})
ENCRYPTED = manifest("v1", "Secret", "settings", stringData={"A": "ENC[AES256_GCM,data:CONTENT]"}, sops={"mac": "a"})
TARGET = {"name": "settings", "template": {"templateFrom": [{"configMap": {"name": "text"}}]}}
EXTERNAL = manifest("external-secrets.io/v1", "ExternalSecret", "a", spec={"target": TARGET})
RELEASES = "releases: [{name: a, chart: ./chart, %s}]"
CHOSEN = {
    "a plain Secret": {**WITH_SECRET, "b.yaml": PLAIN},
    "an encrypted Secret": {**WITH_SECRET, "b.yaml": ENCRYPTED},
    "a Secret of another release": {**WITH_SECRET, "far/a.yaml": PLAIN},
    "a valuesKey": {**CHART, "a.yaml": helm_release(valuesFrom=[{**SECRET, "valuesKey": "CONTENT"}])},
    "the template of an ExternalSecret": {
        **OPTIONAL,
        "b.yaml": EXTERNAL + manifest("v1", "ConfigMap", "text", data={"values.yaml": "CONTENT"}),
    },
    "a targetPath": {**CHART, "a.yaml": helm_release(valuesFrom=[{**SECRET, "targetPath": "CONTENT"}])},
    "a Secret with variables": {**substituted(POD % "${A}", SECRET), "b.yaml": ENCRYPTED},
    "the secrets of helmfile": {**CHART, "helmfile.yaml": RELEASES % "secrets: [s.yaml]", "s.yaml": "a: CONTENT"},
    "a reference of helmfile": {
        **CHART,
        "helmfile.yaml": RELEASES % "values: [s.yaml]",
        "s.yaml": 'a: "ref\\x2becho://CONTENT"',
    },
}


@pytest.mark.parametrize("files", CHOSEN.values(), ids=CHOSEN)
def test_stand_ins_cover_only_the_reviewed_secrets_of_the_repository(check, kubectl_gate, files):
    flags = "-f helmfile.yaml" if "helmfile.yaml" in files else ""
    changed = {name: content.replace("CONTENT", "OTHER") for name, content in files.items()}

    assert "for which it has stand-ins" in check({**files, CONFIG: STAND_INS}, has_entry_point=True, flags=flags)[1]
    result = json.dumps(report(kubectl_gate, f"-R -f . --policy policy.yml {flags}"))
    reviewed = {CONFIG: STAND_INS + "reviewed_secrets: " + json.dumps(re.findall(r"\S+@[0-9a-f]{40}", result))}

    assert ([], "") == check({**files, **reviewed}, has_entry_point=True, flags=flags)
    assert "for which it has stand-ins" in check({**changed, **reviewed}, has_entry_point=True, flags=flags)[1]


def test_a_secret_of_another_namespace_needs_no_review(check):
    def within(text, namespace):
        return text.replace('"metadata": {', f'"metadata": {{"namespace": "{namespace}", ')

    files = {**CHART, "a.yaml": within(WITH_SECRET["a.yaml"], "a"), "b.yaml": within(PLAIN, "b"), CONFIG: STAND_INS}

    assert ([], "") == check(files, has_entry_point=True)


def test_a_pattern_in_the_secrets_of_helmfile_is_not_checked(check):
    files = {**CHART, "helmfile.yaml": RELEASES % "secrets: ['s*.yaml']", "s.yaml": "root: true", CONFIG: STAND_INS}

    assert "no plain files" in check(files, has_entry_point=True, flags="-f helmfile.yaml")[1]


def test_a_reviewed_secret_needs_a_digest(kubectl_gate):
    code, _output, errors = kubectl_gate("-R -f .", {"web.yaml": GOOD, CONFIG: "reviewed_secrets: [Secret/*]"})

    assert 2 == code
    assert "reviewed_secrets[0]" in errors
