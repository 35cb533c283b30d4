# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An Ingress that was written for ingress-nginx, in a snapshot of a cluster with Traefik."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why import test_chain
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_chain import (
    WEB,
    ingress,
    service,
    stored,
)

why = test_chain.why
NGINX = "nginx.ingress.kubernetes.io/"
LOGIN = {f"{NGINX}auth-url": "https://login.example.com"}
OPEN = f"ignores {NGINX}auth-url, which opens the site to all clients"


def site(annotations, name="traefik"):
    traefik = stored("IngressClass", "traefik", controller="traefik.io/ingress-controller")
    return [*WEB, service(), traefik, ingress(metadata={"annotations": annotations}, ingressClassName=name)]


@pytest.mark.parametrize("target", [["ingress/shop"], []], ids=["the Ingress", "the audit"])
def test_a_lost_login_is_a_problem(why, target):
    code, output = why(site(LOGIN), *target)

    assert 1 == code
    assert f"Ingress default/shop: its class traefik {OPEN}" in output


def test_a_lost_redirect_is_a_hint(why):
    code, output = why(site({f"{NGINX}ssl-redirect": "true"}), "ingress/shop")

    assert 0 == code
    assert f"hint: its class traefik ignores {NGINX}ssl-redirect" in output


@pytest.mark.parametrize(
    "annotations",
    [
        pytest.param({**LOGIN, "traefik.ingress.kubernetes.io/router.middlewares": "login@file"}, id="a middleware"),
        pytest.param({f"{NGINX}ssl-redirect": "false"}, id="a redirect that is off"),
    ],
)
def test_nothing_is_lost(why, annotations):
    assert "ignores" not in why(site(annotations), "ingress/shop")[1]


@pytest.mark.parametrize(
    "objects",
    [site(LOGIN, "nginx"), site({**LOGIN, "kubernetes.io/ingress.class": "nginx"}, None)],
    ids=["in the field", "in the annotation"],
)
def test_the_fix_for_a_missing_class_says_what_would_be_lost(why, objects):
    assert f"But the class traefik {OPEN}" in " ".join(why(objects, "ingress/shop")[1].split())
