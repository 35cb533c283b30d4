# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the playbook status reports of the certificates of sites, as a real TLS server on loopback serves them."""

from __future__ import annotations

import socket
from datetime import datetime, timedelta, timezone

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.records import Record, Reference
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.site_certificates import check_sites
from ansible_collections.quorum.kube.tests.unit.plugins.tls_server import tls_server

NETWORKING, LOOPBACK = "networking.k8s.io/v1", "127.0.0.1"
RECORD = Record(
    (Reference(NETWORKING, "IngressClass", "", "traefik"), Reference("v1", "Service", "traefik", "traefik"))
)
RENEWAL = (
    "its renewal has failed: read why with "
    "`kubectl --namespace=traefik logs daemonset/traefik --container=traefik | grep -i acme`, "
    "fix that, and run `kubectl --namespace=traefik rollout restart daemonset/traefik`"
)


@pytest.fixture
def server(tmp_path):
    with tls_server(tmp_path) as running:
        yield running


def ingress(*hosts, secret="", class_name="traefik"):
    tls = [{"hosts": list(hosts), "secretName": secret}] if secret else []
    spec = {"ingressClassName": class_name, "tls": tls, "rules": [{"host": host} for host in hosts]}
    return {"metadata": {"namespace": "shop", "name": "web"}, "spec": spec}


def check(*ingresses, acme="true", is_ready=True, service_address="", is_direct=True, host_ip=LOOPBACK, ssh_host=""):
    annotations = {"quorum.kube/acme": acme, "ingressclass.kubernetes.io/is-default-class": "true"}
    ready = {"type": "Ready", "status": str(is_ready)}
    status = {"phase": "Running", "conditions": [ready], "hostIPs": [{"ip": host_ip}]}
    addresses = [{"ip": service_address}] if service_address else []
    objects = {
        "IngressClass": {
            "traefik": {"metadata": {"name": "traefik", "annotations": annotations}},
            "other": {"metadata": {"name": "other"}},
        },
        "Service": {"traefik": {"status": {"loadBalancer": {"ingress": addresses}}}},
        "Pod": {
            "traefik-a": {"spec": {"nodeName": "n1", "containers": [{"ports": [{"hostPort": 443}]}]}, "status": status}
        },
    }
    line, problems = check_sites(
        RECORD, list(ingresses), lambda _version, kind, _namespace: objects[kind], is_direct, {"n1": ssh_host}
    )
    return line, [str(problem) for problem in problems]


def with_days_left(days):
    end = datetime.now(timezone.utc) + timedelta(days=days)
    return end - timedelta(days=90), end


def test_one_line_has_the_first_expiry_and_counts_the_hosts_without_their_certificate(server):
    server.serve("a.test", "a.test", year=2041)
    server.serve("b.test", "b.test", year=2040)

    line = "certificates of sites: the first expires on 2040-01-01 at 00:00 UTC, for b.test; 2 of 4 hosts not checked"
    assert (f"{line}; the default certificate for new.test", []) == check(
        ingress("a.test", "b.test", "new.test", "*.test")
    )


def test_the_failed_renewals_are_one_problem_that_begins_with_the_most_urgent(server):
    server.serve("a.test", "a.test", validity=with_days_left(10))
    server.serve("b.test", "b.test", year=2020)
    server.serve("c.test", "c.test", validity=with_days_left(20))

    found = "the certificate of the site b.test expired on 2020-01-01 at 00:00 UTC, and those of a.test are also due"
    assert [f"{found}; {RENEWAL}"] == check(ingress("a.test", "b.test", "c.test"))[1]


@pytest.mark.parametrize("order", [1, -1])
def test_a_secret_of_any_ingress_comes_before_acme(server, order):
    server.serve("a.test", "a.test", year=2020)

    (problem,) = check(*[ingress("a.test"), ingress("a.test", secret="tls")][::order])[1]

    assert problem.endswith("; put a new certificate into the Secret shop/tls")


def test_an_expired_certificate_for_another_name_is_no_problem(server):
    server.serve("", "default.test", year=2020)

    assert ("certificates of sites: 1 of 1 host not checked; the default certificate for a.test", []) == check(
        ingress("a.test")
    )


def test_no_connection_is_no_problem(server):
    server.socket.shutdown(socket.SHUT_RDWR)

    line = "certificates of sites: 1 of 1 host not checked; no connection to 127.0.0.1 for a.test"
    assert (line, []) == check(ingress("a.test"))


def test_a_wildcard_in_a_secret_is_checked_with_the_hosts_of_the_rules(server):
    server.serve("a.test", "*.test", year=2020)
    site = ingress("a.test", "plain.example", secret="tls")
    site["spec"]["tls"][0]["hosts"] = ["*.test"]

    (problem,) = check(site, acme="")[1]

    assert (["a.test"], True) == (server.names, problem.endswith("into the Secret shop/tls"))


@pytest.mark.parametrize(
    ("site", "options", "expected"),
    [
        pytest.param(ingress("a.test", class_name=None), {}, ["a.test"], id="without a class"),
        pytest.param(ingress("a.test", secret="tls", class_name="other"), {}, [], id="another controller"),
        pytest.param(ingress("a.test"), {"acme": ""}, [], id="plain HTTP"),
        pytest.param(ingress("a.test", secret="tls"), {"acme": ""}, ["a.test"], id="a Secret without ACME"),
        pytest.param(ingress("a.test"), {"is_direct": False}, [], id="no address of the Node through a tunnel"),
        pytest.param(ingress("a.test"), {"is_direct": False, "ssh_host": LOOPBACK}, ["a.test"], id="a cloud VM"),
        pytest.param(ingress("a.test"), {"host_ip": "", "ssh_host": LOOPBACK}, ["a.test"], id="only ansible_host"),
        pytest.param(ingress("a.test"), {"is_ready": False}, [], id="no ready pod"),
        pytest.param(ingress("a.test"), {"is_ready": False, "service_address": LOOPBACK}, ["a.test"], id="MetalLB"),
    ],
)
def test_which_hosts_get_a_handshake(server, site, options, expected):
    check(site, **options)

    assert expected == server.names


def test_a_cluster_without_a_site_gets_no_line():
    assert ("", []) == check()


def test_at_most_100_hosts_get_a_handshake(server):
    check(*(ingress(f"h{number}.test") for number in range(150)))

    assert 100 == len(server.names)
