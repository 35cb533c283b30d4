# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Releases that one root deploys to one cluster share its room."""

from __future__ import annotations

import json

import pytest
import yaml

NODES = [
    {"apiVersion": "v1", "kind": "Node", "metadata": {"name": name}, "status": {"allocatable": {"cpu": 4, "pods": 110}}}
    for name in ("n1", "n2")
]
URL = "https://example.com/fleet"


def deployment(name, cpu="3"):
    container = {"name": "app", "image": "app:1", "resources": {"requests": {"cpu": cpu}}}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container]}}
    spec = {"replicas": 2, "selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": spec}


def flux(name, **spec):
    spec = {"interval": "1m", "prune": True, "path": f"./apps/{name}", "targetNamespace": "default", **spec}
    spec["sourceRef"] = {"kind": "GitRepository", "name": "flux-system"}
    metadata = {"name": name, "namespace": "flux-system"}
    return {"apiVersion": "kustomize.toolkit.fluxcd.io/v1", "kind": "Kustomization", "metadata": metadata, "spec": spec}


def argo_cd(name, /, **destination):
    spec = {"project": "default", "source": {"repoURL": URL, "path": f"apps/{name}"}}
    spec["destination"] = {"namespace": "default", **(destination or {"server": "https://kubernetes.default.svc"})}
    metadata = {"name": name, "namespace": "argocd"}
    return {"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": metadata, "spec": spec}


@pytest.fixture
def check(kubectl_gate):
    def run(roots, a=None, b=None, arguments=""):
        files = {f"repo/clusters/{name}/apps.yaml": yaml.safe_dump_all(objects) for name, objects in roots.items()}
        for name, objects in (("a", a), ("b", b)):
            files[f"repo/apps/{name}/app.yaml"] = yaml.safe_dump_all(objects or [deployment(name)])
            files[f"repo/apps/{name}/kustomization.yaml"] = "resources: [app.yaml]"
        files["cluster.yml"] = yaml.safe_dump_all(NODES)
        files["repo/.git/HEAD"] = "ref: refs/heads/main"
        return kubectl_gate(f"-R -f repo --snapshot cluster.yml {arguments}", files)

    return run


def errors(output):
    findings = json.loads(output)["findings"]
    return [(each["rule"], each["release"], each["source"]["file"]) for each in findings if each["severity"] == "error"]


@pytest.mark.parametrize(
    "declarations", [[flux("a"), flux("b")], [argo_cd("a"), argo_cd("b", name="in-cluster")]], ids=["Flux", "Argo CD"]
)
def test_releases_that_fit_only_alone_are_rejected(check, declarations):
    code, output, _errors = check({"prod": declarations}, arguments="-o json")

    ((rule, release, file),) = errors(output)
    assert (1, "unschedulable", "repo/apps/b/app.yaml") == (code, rule, file)
    assert "/b " in release


def test_releases_that_fit_together_are_accepted_without_a_remark(check):
    code, output, _errors = check({"prod": [flux("a"), flux("b")]}, b=[deployment("b", "1")])

    assert 0 == code
    assert "alone" not in output


def test_a_quota_of_one_release_counts_the_pods_of_another(check):
    quota = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "q"}, "spec": {"hard": {"pods": "3"}}}

    _code, output, _errors = check(
        {"prod": [flux("a"), flux("b")]}, [quota, deployment("a", "1")], [deployment("b", "1")], "-o json"
    )

    assert ["quota-exceeded"] == [rule for rule, _release, _file in errors(output)]


@pytest.mark.parametrize(
    ("roots", "b"),
    [
        pytest.param({}, None, id="overlays"),
        pytest.param({"prod": [flux("a")], "staging": [flux("b")]}, None, id="two roots"),
        pytest.param({"prod": [argo_cd("a"), argo_cd("b", name="edge")]}, None, id="two destinations"),
        pytest.param({"prod": [flux("a"), flux("b", kubeConfig={"secretRef": {"name": "edge"}})]}, None, id="remote"),
        pytest.param({"prod": [flux("a"), flux("b")]}, [deployment("a"), deployment("b", "1")], id="alternatives"),
    ],
)
def test_the_last_line_says_that_other_releases_were_checked_alone(check, roots, b):
    code, output, _errors = check(roots, b=b)

    assert 0 == code
    assert "each release was checked alone" in output.splitlines()[-1]
