# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A broken link names only a partner that can be the right one, and no fix takes the gate's namespace for real."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import report


def resource(api_version, kind, name, namespace=None, **fields):
    metadata = {"name": name, "namespace": namespace} if namespace else {"name": name}
    return {"apiVersion": api_version, "kind": kind, "metadata": metadata, **fields}


def deployment(name, namespace=None, **container):
    pod = {"containers": [{"name": "a", "image": "a:1", "ports": [{"containerPort": 80}], **container}]}
    spec = {
        "selector": {"matchLabels": {"app": name}},
        "template": {"metadata": {"labels": {"app": name}}, "spec": pod},
    }
    return resource("apps/v1", "Deployment", name, namespace, spec=spec)


def service(name, namespace=None, port=80, **selector):
    spec = {"selector": selector or {"app": name}, "ports": [{"port": port, "targetPort": 80}]}
    return resource("v1", "Service", name, namespace, spec=spec)


def ingress(backend, namespace=None):
    spec = {"defaultBackend": {"service": {"name": backend, "port": {"number": 80}}}}
    return resource("networking.k8s.io/v1", "Ingress", "shop", namespace, spec=spec)


def reader(namespace=None):
    return deployment("web", namespace, envFrom=[{"configMapRef": {"name": "settings"}}])


def settings(namespace=None):
    return resource("v1", "ConfigMap", "settings", namespace)


def warnings(kubectl_gate, objects, key):
    found = report(kubectl_gate, "-f a.yaml", {"a.yaml": "\n---\n".join(map(json.dumps, objects))})["findings"]
    return [each[key] for each in found if each["severity"] != "note"]


BINDING = resource(
    "rbac.authorization.k8s.io/v1",
    "ClusterRoleBinding",
    "web",
    roleRef={"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "view"},
    subjects=[{"kind": "ServiceAccount", "name": "web", "namespace": "shop"}],
)


@pytest.mark.parametrize(
    ("guessed", "objects"),
    [
        ("Deployment web", [reader(), settings("shop")]),
        ("ConfigMap settings", [reader("shop"), settings()]),
        ("Service web", [service("web"), deployment("web", "shop")]),
        ("Deployment web", [service("web", "shop"), deployment("web")]),
        ("Ingress shop", [ingress("web"), service("web", "shop"), deployment("web", "shop")]),
        ("Service web", [ingress("web", "shop"), service("web"), deployment("web")]),
        ("ServiceAccount web", [BINDING, resource("v1", "ServiceAccount", "web")]),
    ],
)
def test_the_fix_for_an_object_without_a_namespace_is_to_name_one(kubectl_gate, guessed, objects):
    expected = f"pass -n shop if you apply it there, or set metadata.namespace in {guessed}"

    assert [expected] == warnings(kubectl_gate, objects, "fix")


@pytest.mark.parametrize(
    ("expected", "objects"),
    [
        ("add the object to namespace default", [reader("default"), settings("shop")]),
        ("put it and Deployment web into the same namespace", [service("web", "a"), deployment("web", "shop")]),
    ],
)
def test_a_namespace_that_is_written_is_real(kubectl_gate, expected, objects):
    assert [expected] == warnings(kubectl_gate, objects, "fix")


def test_a_pod_that_may_become_the_leader_clears_its_neighbor(kubectl_gate):
    objects = [deployment("queue"), deployment("queue-backup"), service("queue", app="queue", role="leader")]

    assert [] == warnings(kubectl_gate, objects, "message")


def test_a_similar_name_without_the_wanted_key_is_no_partner(kubectl_gate):
    variable = {"name": "A", "valueFrom": {"secretKeyRef": {"name": "shop-web-mail", "key": "token"}}}
    other = resource("v1", "Secret", "shop-web-tls", stringData={"certificate": "a"})

    assert [] == warnings(kubectl_gate, [deployment("web", env=[variable]), other], "message")


def test_a_backend_with_the_name_of_a_workload_lacks_its_service(kubectl_gate):
    expected = (
        "Service default/web is not in the manifests, but Deployment default/web exists; without it, requests fail"
    )

    assert [expected] == warnings(kubectl_gate, [ingress("web"), deployment("web")], "message")


@pytest.mark.parametrize(
    "other",
    [service("metrics", port=9090, app="web"), resource("example.com/v1", "Canary", "web")],
    ids=["a Service selects it", "an operator may create the Service"],
)
def test_a_workload_that_may_have_its_service_is_no_partner(kubectl_gate, other):
    assert [] == warnings(kubectl_gate, [ingress("web"), deployment("web"), other], "message")
