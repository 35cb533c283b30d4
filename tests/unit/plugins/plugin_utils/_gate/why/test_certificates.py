# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The certificates of an Ingress, as a real TLS server on loopback serves them."""

from __future__ import annotations

import socket
import threading
from datetime import datetime, timedelta, timezone

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why import handshakes
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.answers import as_text
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.audit import audit
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.handshakes import MAX_HOSTS
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.records import Records
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.targets import explain
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_chain import (
    APP,
    APPLICATION,
    CHART,
    CRASHED,
    WEB,
    ingress,
    service,
    stored,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import workload
from ansible_collections.quorum.kube.tests.unit.plugins.tls_server import tls_server
from cryptography import x509

HOST, LOOPBACK, NOW = "shop.example.com", "127.0.0.1", datetime(2030, 6, 1, tzinfo=timezone.utc)
SECRET, NO_SECRET = [{"hosts": [HOST], "secretName": "shop-tls"}], [{"hosts": [HOST]}]
WILDCARD = [{"hosts": ["*.example.com"], "secretName": "shop-tls"}]
LOG = "kubectl --namespace=default logs service/edge --tail=50"
ACME_COMMANDS = [
    "kubectl --namespace=traefik logs daemonset/traefik --container=traefik | grep -i acme",
    "kubectl --namespace=traefik rollout restart daemonset/traefik",
]
UNREADY = {"phase": "Running", "conditions": [{"type": "Ready", "status": "False"}]}


@pytest.fixture
def server(tmp_path):
    with tls_server(tmp_path) as running:
        yield running


def ask(
    tls,
    *,
    rules=(HOST,),
    acme="",
    at=(LOOPBACK,),
    host_port=443,
    pods=WEB,
    controller=None,
    live=True,
    keys=(),
    served_by="",
    named_class="edge",
    of_all=False,
):
    """Return the answer about an Ingress whose status has the addresses `at`. Its controller's node is loopback."""
    metadata = {
        "labels": CHART,
        "annotations": {"quorum.kube/acme": acme, "ingressclass.kubernetes.io/is-default-class": "true"},
    }
    status = {"loadBalancer": {"ingress": [{"hostname" if each[-1].isalpha() else "ip": each} for each in at]}}
    edge = {**APP, "ports": [{"containerPort": 8080, "hostPort": host_port}]}
    objects = [*pods, service(), *workload("edge", "a", containers=[edge], status=controller)]
    objects += [
        service("edge", "edge", metadata={"labels": CHART}),
        stored("IngressClass", "edge", metadata=metadata, controller=served_by),
    ]
    objects.append(
        ingress(tls=tls, rules=[{"host": host} for host in rules], status=status, ingressClassName=named_class)
    )
    objects[-1]["metadata"]["annotations"] = {f"traefik.ingress.kubernetes.io/{key}": "true" for key in keys}
    state = Records(Snapshot(list(map(prune_object, objects))), parse_feature_gates("1.34", {}), NOW)
    if of_all:
        return audit(state)
    return explain(state, "ingress/shop", "default", node_addresses=(lambda _pod: [LOOPBACK]) if live else None)


def test_an_expired_certificate_is_a_problem_of_its_secret(server):
    server.serve(HOST, HOST, year=2030)

    assert [
        f"Ingress default/shop: the certificate that 127.0.0.1 serves for {HOST} expired on 2030-01-01 at 00:00 UTC",
        "  fix: put a new certificate into the Secret shop-tls",
    ] == as_text(ask(SECRET), 400).splitlines()


@pytest.mark.parametrize(("tls", "is_named"), [(SECRET, True), ([], False)])
def test_an_answer_about_all_objects_names_the_certificates_as_not_checked(tls, is_named):
    assert is_named == ("the certificates of sites" in as_text(ask(tls, of_all=True), 400))


def days(lifetime, left):
    return NOW + timedelta(days=left - lifetime), NOW + timedelta(days=left)


@pytest.mark.parametrize(
    ("lifetime", "left", "is_problem"),
    [(90, 14.1, False), (90, 13.9, True), (64, 12.9, False), (64, 12.7, True), (6, 1.3, False), (6, 1.1, True)],
)
def test_a_certificate_is_due_below_14_days_and_a_fifth_of_its_lifetime(server, lifetime, left, is_problem):
    server.serve(HOST, HOST, validity=days(lifetime, left))

    assert is_problem == ask(SECRET).has_problems


def test_a_certificate_that_has_expired_before_its_start_is_due():
    assert handshakes.Served("", "", (), NOW + timedelta(days=30), NOW - timedelta(days=1)).is_due(NOW)


def test_a_due_certificate_from_acme_leads_to_the_log_and_the_restart(server):
    server.serve(HOST, HOST, validity=days(90, 5))

    assert [
        f"Ingress default/shop: the certificate that 127.0.0.1 serves for {HOST} expires on 2030-06-06 at 00:00 UTC",
        "  fix: its renewal has failed: read why in the log, fix that, and restart Traefik",
        *(f"       {command}" for command in ACME_COMMANDS),
    ] == as_text(ask([], acme="true"), 400).splitlines()


def test_with_acme_a_due_certificate_from_a_secret_keeps_its_fix(server):
    server.serve(HOST, HOST, validity=days(90, 5))

    assert "put a new certificate into the Secret shop-tls" == ask(SECRET, acme="true").entries[0].fix


def test_a_site_of_the_class_nginx_without_a_certificate_gets_the_recipe(server):
    entry = ask([], acme="true", served_by="quorum.kube/traefik-for-nginx").entries[0]

    assert "list the host in an Ingress for certificates.invalid, as in docs/ingress.md" in entry.fix


def test_a_host_that_can_never_exist_needs_no_certificate(server):
    answer = ask([], rules=["certificates.invalid"], acme="true")

    assert ([], False) == (server.names, answer.has_problems)


def test_an_ingress_without_a_class_belongs_to_the_default_one(server):
    server.serve(HOST, HOST)

    answer = ask([], acme="true", at=[], served_by="traefik.io/ingress-controller", named_class=None)

    assert "certificate (expires 2040-01-01), Service web" in answer.entries[-1].summary
    assert "IngressClass edge" in answer.entries[-1].summary
    assert [APPLICATION] == answer.not_read


def test_the_default_certificate_in_place_of_a_secret_names_both(server):
    summary = f'the certificate "DEFAULT CERT" that 127.0.0.1 serves for {HOST} is for another name: default.test'

    assert [
        f"Ingress default/shop: {summary}",
        "  fix: check that the Secret shop-tls exists in this namespace, and has a certificate for that host",
        "       kubectl --namespace=default get secret/shop-tls",
        f"       {LOG}",
    ] == as_text(ask(SECRET), 400).splitlines()


@pytest.mark.parametrize(
    ("tls", "acme", "year", "topic", "commands"),
    [
        (NO_SECRET, "", 2040, "hint", [LOG]),
        (NO_SECRET, "", 2030, "certificate", [LOG]),
        ([], "true", 2040, "certificate", ACME_COMMANDS),
    ],
    ids=["another name is a hint", "unless it has expired", "or ACME should have got one"],
)
def test_without_a_secret_the_fix_is_the_log_of_the_controller(server, tls, acme, year, topic, commands):
    server.serve("", "default.test", year=year)

    entry = ask(tls, acme=acme).entries[0]

    assert (topic, topic != "hint", commands) == (entry.topic, entry.is_problem, entry.commands)


@pytest.mark.parametrize(
    ("names", "is_problem"),
    [
        (["other.test", "SHOP.example.com"], False),
        (["*.example.com"], False),
        (["*.com"], True),
        (["*.shop.example.com", "example.com"], True),
        ([], True),
    ],
)
def test_names_match_as_in_a_browser_whoever_the_issuer_is(server, names, is_problem):
    server.serve(HOST, *names, subject=HOST)

    assert is_problem == ask(SECRET).has_problems


def test_a_healthy_site_gains_the_first_date_and_its_secret_needs_no_check(server):
    server.serve(HOST, HOST, year=2035)
    server.serve("a.test", "a.test", year=2036)

    answer = ask([{"hosts": ["a.test", HOST], "secretName": "shop-tls"}])

    (entry,) = answer.entries
    assert "all links hold: Ingress shop (address 127.0.0.1), certificate (expires 2035-01-01), Serv" in entry.summary
    assert ([APPLICATION], [LOG]) == (answer.not_read, answer.commands[1:])


def test_a_secret_with_a_host_that_is_left_stays_unchecked(server):
    server.serve(HOST, HOST)

    answer = ask([{"hosts": [HOST, "*.example.org"], "secretName": "shop-tls"}])

    assert ["the Secret shop-tls with the certificate", APPLICATION] == answer.not_read


@pytest.mark.parametrize(
    ("tls", "options", "names"),
    [
        (SECRET, {"rules": ["plain.test"]}, [HOST]),
        (SECRET, {"rules": ["plain.test", HOST, "*.test", ""], "acme": "true"}, ["plain.test", HOST]),
        (SECRET, {"rules": ["certificates.invalid"], "acme": "true"}, [HOST]),
        ([], {"acme": "false"}, []),
        (WILDCARD, {"rules": ["plain.test", HOST]}, [HOST]),
        (SECRET, {"live": False}, []),
        (SECRET, {"at": ["localhost"]}, [HOST]),
        (SECRET, {"at": []}, [HOST]),
        (SECRET, {"at": [], "host_port": 8443}, []),
        (SECRET, {"at": [], "controller": UNREADY}, []),
    ],
)
def test_which_hosts_get_a_handshake(server, tls, options, names):
    ask(tls, **options)

    assert names == sorted(server.names)


@pytest.mark.parametrize("tls", [WILDCARD, [{"secretName": "shop-tls"}]])
def test_with_acme_a_secret_that_covers_a_rule_is_named(server, tls):
    assert "the Secret shop-tls" in ask(tls, acme="true").entries[0].fix


@pytest.mark.parametrize(
    ("keys", "fix"),
    [
        (["router.tls"], "remove the annotation traefik.ingress.kubernetes.io/router.tls,"),
        (["router.tls", "router.tls.certresolver"], "a new host needs a minute"),
    ],
)
def test_an_annotation_that_prevents_the_order_is_named(server, keys, fix):
    server.serve("", "default.test")

    assert ask([], acme="true", keys=keys).entries[0].fix.startswith(fix)


def test_only_the_address_is_resolved_and_nothing_is_sent(tmp_path, monkeypatch):
    asked, resolve = [], socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda name, *rest: asked.append(name) or resolve(name, *rest))
    with tls_server(tmp_path) as running:
        ask(SECRET)

    assert ([LOOPBACK], [HOST], b"") == (asked, running.names, running.received)


def test_the_second_address_counts_if_the_first_refuses_also_in_ipv6(tmp_path):
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError:
        pytest.skip("loopback has no IPv6")
    with tls_server(tmp_path, "::1"):
        assert "that ::1 serves" in ask(SECRET, at=[LOOPBACK, "::1"]).entries[0].summary


def test_many_hosts_get_few_handshakes_and_the_others_are_named(server):
    server.serve("", "*.test")

    answer = ask([], rules=[f"h{number}.test" for number in range(500)], acme="true")

    assert MAX_HOSTS == len(server.names)
    assert answer.not_read[0].startswith(f"the certificates of h{MAX_HOSTS}.test, ")


def test_hosts_with_the_same_fault_share_a_short_entry_without_control_characters(server):
    server.serve("", *(f"{number}{'x' * 200}.test" for number in range(50)), subject="\x1b[2J\n##[error]")

    text = as_text(ask([], rules=["a.test", "b.test"], acme="true"), 4000)

    assert (4, True) == (len(text.splitlines()), len(text) < 900)
    assert '"\\x1b[2J\\n\\x23#[error]" that 127.0.0.1 serves for a.test and b.test' in text


def test_a_damaged_certificate_is_a_hint(server):
    server.serve(HOST, extension=x509.UnrecognizedExtension(x509.OID_SUBJECT_ALTERNATIVE_NAME, b"\x30\x03\x87\x01\x00"))

    assert ask(SECRET).entries[0].summary.endswith("(its certificate is damaged)")


def test_a_label_that_only_kubernetes_allows_gets_a_handshake(server):
    ask([{"hosts": [f"{'x' * 64}.test"]}])

    assert [f"{'x' * 64}.test"] == server.names


def test_no_connection_is_a_hint_and_leaves_the_secret_unchecked(server):
    server.socket.shutdown(socket.SHUT_RDWR)

    answer = ask(SECRET)

    summary = f"hint: no TLS handshake for {HOST} on port 443 of 127.0.0.1 (Connection refused)"
    assert (False, summary) == (answer.has_problems, answer.entries[0].summary)
    assert "the Secret shop-tls with the certificate" in answer.not_read


def test_no_connection_is_left_out_beside_a_broken_link(server):
    server.socket.shutdown(socket.SHUT_RDWR)

    assert "handshake" not in as_text(ask(SECRET, pods=CRASHED))


def test_a_server_that_never_responds_times_out(monkeypatch):
    with socket.create_server((LOOPBACK, 0)) as silent:
        monkeypatch.setattr(handshakes, "PORT", silent.getsockname()[1])
        monkeypatch.setattr(handshakes, "SECONDS", 0.1)

        assert {HOST: "timed out"} == handshakes.handshakes([LOOPBACK], [HOST])


def test_the_answer_does_not_wait_for_a_resolver_that_hangs(monkeypatch):
    answered = threading.Event()
    monkeypatch.setattr(socket, "getaddrinfo", lambda *_query: [] if answered.wait(30) else [()])
    monkeypatch.setattr(handshakes, "SECONDS", 0.1)

    results = handshakes.handshakes(["lb.example.com"], [HOST])
    answered.set()

    assert {HOST: "timed out"} == results
