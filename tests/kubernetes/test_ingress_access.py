# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With the add-on traefik, the real API server rejects an Ingress whose access rules Traefik would ignore."""

from __future__ import annotations

import contextlib
import json
import time

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.checks import AddonError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.health import read_health
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.named import Site, resolve
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.addons import parse_addons
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.kubernetes.test_addons import installer_of, node

INGRESSES = "/apis/networking.k8s.io/v1/namespaces/default/ingresses"
NGINX = "nginx.ingress.kubernetes.io/"
LOGIN, DENY_LIST = {f"{NGINX}auth-type": "basic"}, {f"{NGINX}denylist-source-range": "192.0.2.0/24"}
MIDDLEWARE = {"traefik.ingress.kubernetes.io/router.middlewares": "login@file"}
ALLOW_LIST = f"{NGINX}whitelist-source-range"
CHALLENGE = {ALLOW_LIST: "0.0.0.0/0,::/0"}
OLD_SITES = {"older": (LOGIN, None), "adapted": ({**LOGIN, **MIDDLEWARE}, "traefik"), "of-nginx": (LOGIN, "nginx")}


def ingress(annotations, class_name=None, name="new"):
    spec = {"ingressClassName": class_name, "defaultBackend": {"service": {"name": "web", "port": {"number": 80}}}}
    return {"metadata": {"name": name, "annotations": annotations}, "spec": spec}


def rejection(plane, method, path, body):
    response = plane.client.request(method, f"{path}?dryRun=All", body)
    return "" if response.accepted else response.body["message"]


@pytest.fixture(scope="module")
def plane(binaries):
    """The cluster has had some sites before the add-on. No controller starts its pods."""
    with blank_plane(binaries, scheduler=False) as running:
        running.write_kubeconfig()
        must(running.client.create(node("one", "4", "east")))
        for name, (site_annotations, class_name) in OLD_SITES.items():
            must(running.client.request("POST", INGRESSES, ingress(site_annotations, class_name, name)))
        [addon] = parse_addons([{"name": "traefik", "values": {"nginx": True}}])
        with installer_of(running, timeout=0) as installer, contextlib.suppress(AddonError):
            installer.install(resolve(addon, Site()))
        for _attempt in range(600):  # A new policy needs about a second.
            if all(rejection(running, "POST", INGRESSES, ingress(DENY_LIST, name)) for name in ("traefik", "nginx")):
                break
            time.sleep(0.1)
        yield running


@pytest.mark.parametrize(
    ("annotations", "class_name", "ignored"),
    [
        pytest.param(LOGIN, None, "auth-type", id="a login with the default class"),
        pytest.param({f"{NGINX}auth-url": "http://login"}, "traefik", "auth-url", id="an external login"),
        pytest.param({**LOGIN, "kubernetes.io/ingress.class": "traefik"}, None, "auth-type", id="the old annotation"),
        pytest.param({ALLOW_LIST: "10.0.0.0/8"}, None, "whitelist-source-range", id="a list"),
        pytest.param({ALLOW_LIST: "10.0.0.0/8,::/0"}, None, "whitelist-source-range", id="open only for IPv6"),
        pytest.param({**CHALLENGE, **LOGIN}, None, "auth-type", id="an open list beside a login"),
        pytest.param(DENY_LIST, "nginx", "denylist-source-range", id="a deny list with the class nginx"),
        pytest.param({**DENY_LIST, **MIDDLEWARE}, "nginx", "denylist-source-range", id="nginx has no middlewares"),
        pytest.param({f"{NGINX}auth-tls-match-cn": "CN=a"}, "nginx", "auth-tls-match-cn", id="a client's name"),
    ],
)
def test_an_ingress_that_would_lose_an_access_rule_is_rejected(plane, annotations, class_name, ignored):
    message = rejection(plane, "POST", INGRESSES, ingress(annotations, class_name))

    assert f"Traefik ignores {NGINX}{ignored}, so it would admit the clients that this should keep out; " in message


@pytest.mark.parametrize(
    ("annotations", "class_name"),
    [
        pytest.param(None, None, id="plain"),
        pytest.param(LOGIN, "nginx", id="the class nginx has logins"),
        pytest.param({**LOGIN, "kubernetes.io/ingress.class": "nginx"}, None, id="also with the old annotation"),
        pytest.param(DENY_LIST, "other", id="another controller"),
        pytest.param({**LOGIN, **MIDDLEWARE}, None, id="a middleware"),
        pytest.param({f"{NGINX}allowlist-source-range": "0.0.0.0/0", f"{NGINX}auth-url": ""}, None, id="no effect"),
        pytest.param({ALLOW_LIST: "::/0, 10.0.0.0/8, 0.0.0.0/0\n"}, None, id="an open list with spaces"),
        pytest.param({f"{NGINX}rewrite-target": "/"}, None, id="only routing"),
    ],
)
def test_any_other_ingress_is_admitted(plane, annotations, class_name):
    assert "" == rejection(plane, "POST", INGRESSES, ingress(annotations, class_name))


@pytest.mark.parametrize("class_name", [None, "traefik", "nginx"])
def test_cert_manager_can_publish_a_challenge(plane, class_name):
    backend = {"service": {"name": "cm-acme-http-solver-abcde", "port": {"number": 8089}}}
    path = {"path": "/.well-known/acme-challenge/token", "pathType": "Exact", "backend": backend}
    labels = {"acme.cert-manager.io/http01-solver": "true"}
    solver = {
        "metadata": {"generateName": "cm-acme-http-solver-", "labels": labels, "annotations": CHALLENGE},
        "spec": {"ingressClassName": class_name, "rules": [{"host": "web.example.com", "http": {"paths": [path]}}]},
    }

    assert "" == rejection(plane, "POST", INGRESSES, solver)


@pytest.mark.parametrize(
    ("name", "annotations", "class_name", "is_rejected"),
    [
        pytest.param("older", {**LOGIN, "team": "shop"}, None, False, id="another annotation"),
        pytest.param("older", LOGIN, "nginx", False, id="the repair"),
        pytest.param("older", {f"{NGINX}auth-type": "digest"}, None, True, id="another login"),
        pytest.param("adapted", LOGIN, "traefik", True, id="the middleware goes"),
        pytest.param("of-nginx", LOGIN, "traefik", True, id="the class traefik"),
        pytest.param("of-nginx", LOGIN, None, True, id="the class goes"),
    ],
)
def test_an_update_is_rejected_only_if_it_changes_the_access(plane, name, annotations, class_name, is_rejected):
    message = rejection(plane, "PUT", f"{INGRESSES}/{name}", ingress(annotations, class_name, name))

    assert (is_rejected, is_rejected) == (bool(message), "Traefik ignores" in message)


def test_status_reports_the_open_site_that_is_older_than_the_policy(plane):
    host, port = plane.client.address.removeprefix("https://").split(":")
    declared = [{"name": "traefik", "state": "present"}]

    health = read_health(declared, str(plane.kubeconfig), (host, int(port)), with_sites=True)

    found = f"for the Ingress default/older, Traefik ignores {NGINX}auth-type, which opens the site to all clients"
    assert [found] == [fault.found for fault in health.problems if "Ingress" in fault.found]


@pytest.mark.parametrize(
    ("annotations", "expected"),
    [({}, []), (CHALLENGE, []), (LOGIN, ["admission-denied"])],
    ids=["plain", "challenge", "login"],
)
def test_the_gate_predicts_the_policy(plane, tmp_path, capsys, annotations, expected):
    manifest = {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", **ingress(annotations, "traefik")}
    (tmp_path / "site.json").write_text(json.dumps(manifest))

    command.run(["-f", str(tmp_path / "site.json"), "--live", f"--kubeconfig={plane.kubeconfig}", "-o", "json"])

    rules = [finding["rule"] for finding in json.loads(capsys.readouterr().out)["findings"]]
    assert expected == [rule for rule in rules if rule.startswith("admission-")]
