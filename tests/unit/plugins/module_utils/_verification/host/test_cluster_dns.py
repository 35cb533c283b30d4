# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The name servers of CoreDNS, on ordinary hosts and on broken ones."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.cluster_state import WAS_ADOPTED
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CONFIG
from ansible_collections.quorum.kube.plugins.module_utils._verification.host import cluster_dns
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._status.host.test_api_clients import start_coredns
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._verification.host.test_effects_on_pods import (
    DNS,
    start_pod,
    uid_of,
)

COREFILE = f"/var/lib/kubelet/pods/{uid_of(DNS)}/volumes/kubernetes.io~configmap/config-volume/Corefile"
DEFAULT = ".:53 {\n  health {\n    lameduck 5s\n  }\n  forward . /etc/resolv.conf {\n    max_concurrent 1000\n  }\n}\n"
OWN_SERVER = ".:53 {\n  # forward . /etc/resolv.conf\n  forward . 192.0.2.9\n}\n"
STUB_ZONE = "corp:53 {\n  forward . 192.0.2.9\n}\n"
OLD, NEW, STUB, SERVICE = "192.0.2.1", "192.0.2.2", "127.0.0.53", "10.96.0.10"


def set_up(host, servers, corefile=DEFAULT):
    """CoreDNS has started with OLD, and the node now has `servers`."""
    host.put(f"/proc/{start_coredns(host)}/root/etc/resolv.conf", f"nameserver {OLD}\n")
    host.put("/etc/resolv.conf", "".join(f"nameserver {server}\n" for server in servers))
    host.put(KUBELET_CONFIG, f"clusterDNS:\n- {SERVICE}\n")
    host.put(COREFILE, corefile)


@pytest.mark.parametrize(
    ("servers", "corefile", "fails"),
    [
        pytest.param([OLD], DEFAULT, False, id="a server"),
        pytest.param([STUB], DEFAULT, True, id="loopback"),
        pytest.param([], STUB_ZONE + DEFAULT, True, id="no server"),
        pytest.param([STUB], OWN_SERVER, False, id="a server in the Corefile"),
        pytest.param([STUB], "", False, id="no CoreDNS"),
    ],
)
def test_the_next_coredns_needs_a_server_outside_its_pod(server, servers, corefile, fails):
    set_up(server, servers, corefile)

    assert fails == bool(cluster_dns.resolver_error(server))


def test_the_name_servers_are_also_checked_while_coredns_crashes(server):
    start_pod(server, DNS)
    server.put(COREFILE, DEFAULT)
    server.put("/etc/resolv.conf", f"nameserver {STUB}\n")

    assert f"only the loopback address {STUB}" in cluster_dns.resolver_error(server)


@pytest.mark.parametrize("flag", ["--resolv-conf=/run/resolved", "--config=/own/a.conf", "--config-dir=/own"])
def test_systemd_resolved_is_fine_if_the_kubelet_bypasses_its_stub(server, flag):
    set_up(server, [STUB])
    server.put("/run/resolved", f"nameserver {OLD}\n")
    server.put("/own/a.conf", "resolvConf: /run/resolved\n")
    for name, text in {"comm": "kubelet", "cmdline": f"kubelet\0{flag}", "stat": "1 (kubelet) " + "0 " * 20}.items():
        server.put(f"/proc/7/{name}", text)

    assert "" == cluster_dns.resolver_error(server)


@pytest.mark.parametrize(
    ("servers", "corefile", "expected"),
    [
        pytest.param([NEW], DEFAULT, [OLD], id="replaced"),
        pytest.param([NEW, OLD], DEFAULT, [], id="one more"),
        pytest.param([NEW], OWN_SERVER, [], id="a server in the Corefile"),
        pytest.param([STUB], DEFAULT, [], id="a new pod would crash"),
    ],
)
def test_a_server_that_the_node_has_replaced_is_stale(server, servers, corefile, expected):
    set_up(server, servers, corefile)

    assert expected == cluster_dns.stale_name_servers(server)


@pytest.mark.parametrize(
    ("servers", "failing", "corefile", "expected"),
    [
        pytest.param([OLD], [], DEFAULT, "", id="all respond"),
        pytest.param([OLD], [SERVICE], DEFAULT, "SERVFAIL", id="only the host gets an answer"),
        pytest.param([OLD], [SERVICE], OWN_SERVER, "SERVFAIL", id="a dead server in the Corefile"),
        pytest.param([OLD], [SERVICE, OLD], DEFAULT, "", id="an offline site"),
        pytest.param([], [SERVICE], DEFAULT, "", id="a host without servers"),
        pytest.param([OLD], [SERVICE], STUB_ZONE, "", id="a Corefile that forwards only one zone"),
    ],
)
def test_outside_names_are_required_only_where_they_can_work(server, monkeypatch, servers, failing, corefile, expected):
    def look_up(name, address, **_options):
        raise ConnectionError(f"SERVFAIL for {name}") if address in failing else cluster_dns.UnknownNameError()

    set_up(server, servers, corefile)
    monkeypatch.setattr(cluster_dns, "look_up", look_up)

    assert expected == cluster_dns.forwarding_error(server)


def test_an_adopted_node_without_coredns_needs_no_server_for_it(server):
    server.put(WAS_ADOPTED)

    assert "" == cluster_dns.resolver_error(server, f"nameserver {STUB}\n")
