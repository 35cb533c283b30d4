# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ordinary settings of Argo CD, and the ordinary mistakes in them."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import findings, report
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import (
    BROKEN,
    OVERLAYS,
    WEB,
    argo,
    manifest,
)

OPTION = "--load-restrictor LoadRestrictionsNone"
OUTSIDE = {
    "root/a.yaml": argo("a", "prod"),
    "prod/kustomization.yaml": "resources:\n  - ../common/web.yaml",
    "common/web.yaml": WEB,
}
PLACE = "prod/kustomization.yaml", 2
SETTINGS = {
    "argocd-cm allows it": ([], manifest("v1", "ConfigMap", "argocd-cm", data={"kustomize.buildOptions": OPTION})),
    "the values of its chart allow it": ([], f"configs:\n  cm:\n    kustomize.buildOptions: >-\n      {OPTION}"),
    "only a comment allows it": ([("warning", "never-reconciled", *PLACE)], f"# kustomize.buildOptions: {OPTION}"),
    "argocd-cm does not allow it": ([("error", "release-not-built", *PLACE)], manifest("v1", "ConfigMap", "argocd-cm")),
}


@pytest.mark.parametrize(("expected", "settings"), SETTINGS.values(), ids=SETTINGS)
def test_a_file_outside_a_kustomization_depends_on_the_build_options(kubectl_gate, expected, settings):
    found = findings(kubectl_gate, "-R -f .", {**OUTSIDE, "argocd/settings.yaml": settings})

    assert expected == [finding[1:] for finding in found]


def test_a_file_outside_a_kustomization_is_checked_if_the_settings_are_unknown(kubectl_gate):
    assert 1 == kubectl_gate("-R -f .", {**OUTSIDE, "common/web.yaml": BROKEN})[0]


KUSTOMIZATION = "{apiVersion: kustomize.config.k8s.io/v1beta1, kind: Kustomization, resources: [web.yaml]}"


@pytest.mark.parametrize(
    ("expected", "directory", "content"),
    [
        (["spec.source.directory"], {"recurse": True}, KUSTOMIZATION),
        ([], {"recurse": True, "exclude": "kustomization.yaml"}, KUSTOMIZATION),
        ([], {"recurse": True}, "resources: [web.yaml]"),
    ],
    ids=["applied", "excluded", "without a kind"],
)
def test_the_field_directory_applies_a_kustomization_as_a_manifest(kubectl_gate, expected, directory, content):
    files = {"a.yaml": argo("a", "app", directory=directory), "app/kustomization.yaml": content, "app/web.yaml": WEB}

    assert expected == [finding["field"] for finding in report(kubectl_gate, "-R -f .", files)["findings"]]


def test_the_finalizer_of_a_controller_gets_no_warning(kubectl_gate):
    application = json.loads(argo("a", "app").removesuffix("---\n"))
    application["metadata"]["finalizers"] = ["resources-finalizer.argocd.argoproj.io"]

    assert [] == findings(kubectl_gate, "-R -f .", {"a.yaml": json.dumps(application), "app/web.yaml": WEB})


def test_a_label_of_helm_does_not_change_who_applies_a_kustomization(kubectl_gate):
    labeled = WEB.replace("  name: web\n", "  name: web\n  labels: {app.kubernetes.io/managed-by: Helm}\n", 1)

    output = kubectl_gate("-k prod", {**OVERLAYS, "base/web.yaml": labeled + "  debug: true"})[1]

    assert "kubectl rejects the object" in output
