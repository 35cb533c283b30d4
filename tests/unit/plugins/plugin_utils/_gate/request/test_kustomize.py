# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Directories with a kustomization, built and unbuilt."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default

WEB = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [%s]}}}}"
FILES = {
    "base/kustomization.yaml": """
        resources: [web.yaml]
        namespace: shop
        commonLabels: {app: web}
        configMapGenerator: [{name: settings, files: [app=settings.json]}]
    """,
    "base/web.yaml": WEB % "{name: web, image: web}",
    "base/settings.json": '{"debug": true}',
    "prod/kustomization.yml": """
        apiVersion: kustomize.config.k8s.io/v1beta1
        kind: Kustomization
        resources: [../base]
        patches: [{path: image.yaml, target: {name: web}}, {path: replicas.yaml, target: {kind: Deployment}}]
    """,
    "prod/image.yaml": WEB % "{name: web, image: web2}",
    "prod/replicas.yaml": "- {op: add, path: /spec/replicas, value: -1}",
}
needs_builder = pytest.mark.usefixtures("builders")


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    for name, content in FILES.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(content)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", "")


def findings(src, **params):
    return [(each.severity, each.rule, each.field) for each in run_default(src=[src], **params).findings]


def test_without_a_program_a_kustomization_is_not_checked():
    (finding,) = run_default(src=["."]).findings

    assert ("note", "release-not-checked", "install kustomize") == (finding.severity, finding.rule, finding.fix)


@pytest.mark.parametrize("state", ["present", "absent"])
def test_a_change_needs_the_permission_to_build(state):
    with pytest.raises(InputError, match=r"is not built \(expected kube_gate_kustomize=true"):
        findings("base", state=state, live=False)


@needs_builder
@pytest.mark.parametrize("src", [".", "prod"])
def test_a_build_applies_the_patches(src):
    assert [("error", "invalid", "spec.replicas")] == findings(src, kustomize=True)


@needs_builder
def test_a_failed_build_shows_the_reason(tmp_path):
    (tmp_path / "base/web.yaml").unlink()

    with pytest.raises(InputError, match=r"prod: \S*base/web\.yaml: no such file or directory \("):
        findings("prod", kustomize=True, state="present", live=False)


def test_a_build_needs_a_program():
    with pytest.raises(InputError, match="kustomize or kubectl in PATH"):
        findings("base", kustomize=True, state="present", live=False)


@needs_builder
def test_a_build_ignores_the_subdirectories_that_the_kustomization_omits(tmp_path):
    (tmp_path / "kustomization.yaml").write_text("resources: [base]")

    assert [] == findings(".", kustomize=True)
