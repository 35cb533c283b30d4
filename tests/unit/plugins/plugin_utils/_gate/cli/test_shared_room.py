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
IN_CLUSTER = "https://kubernetes.default.svc"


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
    spec["destination"] = {"namespace": "default", **(destination or {"server": IN_CLUSTER})}
    metadata = {"name": name, "namespace": "argocd"}
    return {"apiVersion": "argoproj.io/v1alpha1", "kind": "Application", "metadata": metadata, "spec": spec}


def application_set(cluster, *elements, namespace="default"):
    template = argo_cd("{{app}}", server=cluster, namespace=namespace)
    template = {"metadata": {"name": "{{app}}-{{to}}"}, "spec": template["spec"]}
    generator = {"list": {"elements": [{"app": app, "to": to} for app, to in elements]}}
    return {**argo_cd("apps"), "kind": "ApplicationSet", "spec": {"generators": [generator], "template": template}}


@pytest.fixture
def check_helmfile(kubectl_gate):
    def run(a, b, arguments="", **state):
        releases = [{"name": name, "chart": "./chart", **fields} for name, fields in (("a", a), ("b", b))]
        environments = yaml.safe_dump({"environments": state.pop("environments")}) if "environments" in state else ""
        files = {
            "repo/helmfile.yaml": f"{environments}---\n{yaml.safe_dump({**state, 'releases': releases})}",
            "repo/chart/Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}",
            "repo/chart/templates/app.yaml": yaml.safe_dump(deployment("{{ .Release.Name }}")),
            "cluster.yml": yaml.safe_dump_all(NODES),
        }
        return kubectl_gate(f"-R -f repo --snapshot cluster.yml {arguments}", files)

    return run


@pytest.fixture
def check(kubectl_gate):
    def run(roots, a=None, b=None, arguments="", cluster=()):
        files = {f"repo/clusters/{name}/apps.yaml": yaml.safe_dump_all(objects) for name, objects in roots.items()}
        for name, objects in (("a", a), ("b", b)):
            files[f"repo/apps/{name}/app.yaml"] = yaml.safe_dump_all(objects or [deployment(name)])
            files[f"repo/apps/{name}/kustomization.yaml"] = "resources: [app.yaml]"
        files["cluster.yml"] = yaml.safe_dump_all([*NODES, *cluster])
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


@pytest.mark.parametrize(("declare", "rules"), [(argo_cd, ["unschedulable"]), (flux, [])], ids=["kept", "undone"])
def test_a_request_that_was_set_by_hand_takes_the_room_of_another_release(check, declare, rules):
    manifest, stored = deployment("a"), deployment("a")
    del manifest["spec"]["template"]["spec"]["containers"][0]["resources"]
    containers = {'k:{"name":"app"}': {"f:resources": {"f:requests": {"f:cpu": {}}}}}
    fields = {"f:spec": {"f:template": {"f:spec": {"f:containers": containers}}}}
    stored["metadata"]["managedFields"] = [{"manager": "kubectl-set", "operation": "Update", "fieldsV1": fields}]

    _code, output, _errors = check({"prod": [declare("a"), declare("b")]}, [manifest], None, "-o json", [stored])

    assert rules == [rule for rule, _release, _file in errors(output)]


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


@pytest.mark.parametrize(
    "declarations",
    [
        pytest.param([application_set(IN_CLUSTER, ("a", "east"), ("b", "west"))], id="a fixed cluster"),
        pytest.param([application_set("https://{{to}}", ("a", "east"), ("b", "east"))], id="the same parameter"),
        pytest.param(
            [application_set(IN_CLUSTER, ("a", "east"), ("a", "west"), namespace="{{to}}")], id="two namespaces"
        ),
        pytest.param([argo_cd("a"), application_set(IN_CLUSTER, ("b", "east"))], id="beside an Application"),
    ],
)
def test_the_applications_of_a_set_share_the_room_of_one_cluster(check, declarations):
    code, output, _errors = check({"prod": declarations}, arguments="-o json")

    assert (1, ["unschedulable"]) == (code, [rule for rule, _release, _file in errors(output)])


@pytest.mark.parametrize("cluster", ["https://{{to}}", "https://{{ .to | lower }}"], ids=["known", "unknown"])
def test_the_applications_of_a_set_for_two_clusters_are_checked_alone(check, cluster):
    code, output, _errors = check({"prod": [application_set(cluster, ("a", "east"), ("b", "west"))]})

    assert 0 == code
    assert "each release was checked alone" in output.splitlines()[-1]


def test_each_cluster_of_a_set_has_its_own_room(check):
    elements = [("a", "east"), ("b", "east"), ("a", "west"), ("b", "west"), ("b", "edge")]

    _code, output, _errors = check({"prod": [application_set("https://{{to}}", *elements)]}, arguments="-o json")

    rejected = sorted(release.split()[1] for _rule, release, _file in errors(output))
    assert ["argocd/b-east", "argocd/b-west"] == rejected


@pytest.mark.parametrize(
    ("a", "b", "state"),
    [
        pytest.param({}, {}, {}, id="no context"),
        pytest.param({"namespace": "east"}, {"namespace": "west"}, {}, id="two namespaces"),
        pytest.param({"kubeContext": "east"}, {}, {"helmDefaults": {"kubeContext": "east"}}, id="the default context"),
        pytest.param(
            {"kubeContext": "east"},
            {},
            {"environments": {"prod": {"kubeContext": "east"}}},
            id="that of the environment",
        ),
    ],
)
def test_the_releases_of_a_helmfile_share_the_room(check_helmfile, a, b, state):
    code, output, _errors = check_helmfile(a, b, "-o json", **state)

    ((rule, release, file),) = errors(output)
    assert (1, "unschedulable", "repo/chart/templates/app.yaml") == (code, rule, file)
    assert "b (" in release


@pytest.mark.parametrize(
    "state",
    [
        pytest.param({}, id="no other context"),
        pytest.param({"helmDefaults": {"kubeContext": "west"}}, id="the default context"),
        pytest.param({"environments": {"prod": {"kubeContext": "west"}}}, id="that of the environment"),
    ],
)
def test_the_releases_of_a_helmfile_for_two_contexts_are_checked_alone(check_helmfile, state):
    code, output, _errors = check_helmfile({"kubeContext": "east"}, {}, **state)

    assert 0 == code
    assert "each release was checked alone" in output.splitlines()[-1]


def test_each_environment_of_a_helmfile_has_its_own_room(check_helmfile):
    environments = {name: {"values": [{"b": {"enabled": name == "prod"}}]} for name in ("prod", "staging")}

    _code, output, _errors = check_helmfile({}, {"condition": "b.enabled"}, "-o json", environments=environments)

    assert ["Release b (repo/helmfile.yaml -e prod)"] == [release for _rule, release, _file in errors(output)]
