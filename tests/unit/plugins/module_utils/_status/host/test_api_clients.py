# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The clients of the API on a node, and the connections of its pods."""

from __future__ import annotations

import errno
import socket
import ssl

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CONF, KUBELET_CONFIG
from ansible_collections.quorum.kube.plugins.module_utils._status.host import api_clients, connections
from ansible_collections.quorum.kube.plugins.module_utils._verification.host import cluster_dns
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._verification.host.test_effects_on_pods import (
    DNS,
    SHOP,
    start_pod,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail


def start_coredns(host, pod=DNS, connection="0A000001:01BB 01"):
    """`connection` is the remote end and the state of its only socket; without one, its files are hidden."""
    pid = start_pod(host, pod) + 2
    for name, text in {"comm": "coredns\n", "cmdline": "coredns", "stat": "1 (coredns) " + "0 " * 20}.items():
        host.put(f"/proc/{pid}/{name}", text)
    if connection:
        host.put(f"/proc/{pid}/net/tcp", f"header\n0: 0A000002:9000 {connection} 0 0 0 0 0 77\n")
        host.file(f"/proc/{pid}/fd").mkdir()
        host.file(f"/proc/{pid}/fd/3").symlink_to("socket:[77]")
    return pid


@pytest.mark.parametrize(
    ("answers", "expected"), [([Fail("warning\nx509")], [(KUBELET_CONF, "x509")]), ([Fail(), USUAL], [])]
)
def test_a_kubeconfig_that_keeps_failing_is_named(node, answers, expected):
    node.on("--raw=/api", *answers)

    assert expected == list(api_clients.failed_kubeconfigs(node, lambda: True))


def test_a_kubeconfig_is_not_blamed_for_an_api_server_that_has_just_returned(node):
    def return_now():
        node.on("--raw=/api", "{}")
        return True

    node.on("--raw=/api", Fail())

    assert [] == list(api_clients.failed_kubeconfigs(node, return_now))


@pytest.mark.parametrize(
    ("pod", "connection", "expected"),
    [
        pytest.param(DNS, "0A000001:01BB 01", (), id="a watch"),
        pytest.param(DNS, "0A000001:01BB 02", ("coredns",), id="no answer"),
        pytest.param(DNS, "0A000001:0035 01", ("coredns",), id="only DNS"),
        pytest.param(DNS, "", (), id="hidden files"),
        pytest.param(SHOP, "0A000001:01BB 02", (), id="a tenant's CoreDNS"),
    ],
)
def test_a_coredns_without_a_watch_is_named(server, pod, connection, expected):
    start_coredns(server, pod, connection)

    assert expected == api_clients.disconnected_pods(server)


def pod_failures(host, monkeypatch, unanswered=""):
    def look_up(name, server, **_options):
        if unanswered and unanswered in name and server == "10.96.0.10":
            raise ConnectionError("SERVFAIL")

    monkeypatch.setattr(connections, "look_up", look_up)
    monkeypatch.setattr(cluster_dns, "look_up", look_up)
    monkeypatch.setattr(connections, "_connect", lambda *target: host.connect(target))
    host.put(KUBELET_CONFIG, "clusterDNS:\n- 10.96.0.10\nclusterDomain: cluster.local\n")
    host.on("endpoints/kube-dns", {"subsets": [{"addresses": [{"ip": "10.244.1.2", "nodeName": "n1"}]}]})
    return [failure.server for failure in connections.failed_connections(host, connections.pod_probes(host))]


@pytest.mark.parametrize(
    ("unanswered", "has_coredns", "fails"),
    [
        ("", True, False),
        ("kubernetes.default", False, True),
        ("kube-node-lease", True, True),
        ("kube-node-lease", False, False),
    ],
)
def test_dns_must_resolve_each_kind_of_name(server, monkeypatch, unanswered, has_coredns, fails):
    if has_coredns:
        start_coredns(server)

    assert ["DNS at 10.96.0.10"] * fails == pod_failures(server, monkeypatch, unanswered)


@pytest.mark.parametrize(
    ("primary", "second", "family"), [("10.244.1.2", "fd44:1::2", "IPv6"), ("fd44:1::2", "10.244.1.2", "IPv4")]
)
@pytest.mark.parametrize("may_list_pods", [True, False])
def test_pods_must_reach_each_other_over_the_second_family(server, monkeypatch, primary, second, family, may_list_pods):
    def look_up(_name, address, **_options):
        if address == second:
            raise ConnectionError("no route")

    def pod(phase, *addresses):
        return {"spec": {"nodeName": "n1"}, "status": {"phase": phase, "podIPs": [{"ip": ip} for ip in addresses]}}

    monkeypatch.setattr(connections, "look_up", look_up)
    server.put(KUBELET_CONFIG, "clusterDNS:\n- 10.96.0.10\nclusterDomain: cluster.local\n")
    server.on("endpoints/kube-dns", {"subsets": [{"addresses": [{"ip": primary, "nodeName": "n1"}]}]})
    pods = {"items": [pod("Running", primary, second), pod("Failed", primary)]}
    server.on("pods.labelSelector", pods if may_list_pods else Fail("Forbidden"))

    failed = connections.failed_connections(server, connections.pod_probes(server, is_dual_stack=True))

    assert [("pods", "CoreDNS", "n1", f"no route over {family}", False, False)] * may_list_pods == list(failed)


def drop(_call):
    raise TimeoutError


@pytest.mark.parametrize(
    ("ports", "answer", "fails"),
    [("1.2:28181", Fail(), False), ("1.2:28181", drop, True), ("1.2:8181", Fail(), True), (":8181", Fail(), False)],
    ids=["open", "a filter that drops", "a filter that rejects", "another Corefile"],
)
def test_the_built_in_network_must_forward_other_ports_than_dns(server, monkeypatch, ports, answer, fails):
    server.on(ports, answer)
    start_coredns(server)
    assert [] == pod_failures(server, monkeypatch)
    server.put(connections.BRIDGE_FILE)

    assert [connections.OTHER_PORTS] * fails == pod_failures(server, monkeypatch)


@pytest.mark.parametrize(
    ("small_ones_arrive", "expected"),
    [([True] * 3, True), ([False] * 3, False), ([False, True, True], False)],
    ids=["a small MTU", "a firewall for TCP", "a slow server"],
)
def test_the_size_is_the_cause_only_if_each_small_query_works(server, monkeypatch, small_ones_arrive, expected):
    def look_up(_name, _address, tcp=False, large=False, **_options):
        if large or (tcp and not next(answers)):
            raise socket.timeout

    answers = iter(small_ones_arrive)
    pod_failures(server, monkeypatch)
    monkeypatch.setattr(connections, "look_up", look_up)

    (failure,) = connections.failed_connections(server, connections.pod_probes(server))

    assert expected == failure.only_large_packets


@pytest.mark.parametrize(
    ("error", "expected"),
    [
        (socket.timeout(), True),
        (OSError(errno.EHOSTUNREACH, "no route"), True),
        (ssl.SSLError(1, "expired"), False),
        (ConnectionError("/healthz returns 401"), False),
    ],
)
def test_only_some_errors_can_come_from_a_firewall(node, error, expected):
    def connect():
        raise error

    (failure,) = connections.failed_connections(node, [connections.Probe("a", "b", "c", connect)])

    assert expected == failure.may_be_blocked


def test_a_node_of_a_large_cluster_always_tests_the_same_peers(node):
    addresses = [{"nodeName": f"n{number}", "ip": f"10.244.{number}.2"} for number in range(100)]
    node.put(KUBELET_CONFIG, "clusterDNS:\n- 10.96.0.10\nclusterDomain: cluster.local\n")
    node.on("endpoints/kube-dns", {"subsets": [{"addresses": addresses}]})

    first, second = ({probe.place for probe in connections.pod_probes(node) if probe.place} for _run in range(2))

    assert 20 == len(first)
    assert first == second
