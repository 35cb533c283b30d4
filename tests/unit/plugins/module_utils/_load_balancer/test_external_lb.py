# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What each method needs on each kind of host."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._load_balancer.external_lb import (
    HostState,
    plan,
    required_changes,
)

LB = "172.19.170.200"
NAME = "api.k8s.example.com"
LOCAL = {"name": "master-1", "address": "172.19.170.183", "port": 6443}
LOOPBACK = "127.0.64.43"


def settings(method="local_proxy", **changes):
    backends = [{**LOCAL, "name": f"master-{number}", "address": f"172.19.170.{182 + number}"} for number in (1, 2, 3)]
    given = {
        "method": method,
        "name": NAME,
        "address": LB,
        "port": 6443,
        "backends": backends,
        "proxy_address": LOOPBACK,
        "proxy_port": 8443,
    }
    return {**given, **changes}


def expected(**changes):
    nothing = {"local": {}, "proxy": None, "components": [], "forward": None, "name_address": LB}
    return {**nothing, **changes}


def forward(target, addresses, routed, family="ip"):
    return {"family": family, "addresses": addresses, "port": 6443, "target": target, "routed": routed}


PLANS = {
    "local_proxy on a control plane node: haproxy beside the API server, reached by a forward": (
        settings(),
        "master-1",
        expected(
            local=LOCAL,
            proxy={"address": LOOPBACK, "port": 8443},
            components=["forward"],
            forward=forward(f"{LOOPBACK}:8443", [LOOPBACK, LB], routed=False),
            name_address=LOOPBACK,
        ),
    ),
    "local_proxy on a worker: haproxy has the port itself": (
        settings(),
        "node-1",
        expected(proxy={"address": LOOPBACK, "port": 6443}, name_address=LOOPBACK),
    ),
    "local_proxy on a control plane node with another endpoint port": (
        settings(port=9443),
        "master-1",
        expected(local=LOCAL, proxy={"address": LOOPBACK, "port": 9443}, name_address=LOOPBACK),
    ),
    "local_proxy with an IPv6 balancer: only the name is forwarded, from IPv4 loopback": (
        settings(address="fd77::200"),
        "master-1",
        expected(
            local=LOCAL,
            proxy={"address": LOOPBACK, "port": 8443},
            components=["forward"],
            forward=forward(f"{LOOPBACK}:8443", [LOOPBACK], routed=False),
            name_address=LOOPBACK,
        ),
    ),
    "local_address on a control plane node": (
        settings("local_address"),
        "master-1",
        expected(
            local=LOCAL,
            proxy={"address": LB, "port": 8443},
            components=["address", "forward"],
            forward=forward(f"{LB}:8443", [LB], routed=True),
        ),
    ),
    "local_address on a control plane node, IPv6": (
        settings("local_address", address="fd77::200"),
        "master-1",
        expected(
            local=LOCAL,
            proxy={"address": "fd77::200", "port": 8443},
            components=["address", "forward"],
            forward=forward("[fd77::200]:8443", ["fd77::200"], routed=True, family="ip6"),
            name_address="fd77::200",
        ),
    ),
    "local_address on a worker": (settings("local_address"), "node-1", expected()),
    "redirect on a control plane node": (
        settings("redirect"),
        "master-1",
        expected(local=LOCAL, components=["redirect"]),
    ),
    "redirect on a worker": (settings("redirect"), "node-1", expected()),
    "redirect without a name": (
        settings("redirect", name=""),
        "master-1",
        expected(local=LOCAL, components=["redirect"], name_address=""),
    ),
    "hosts_name on a control plane node": (
        settings("hosts_name"),
        "master-1",
        expected(local=LOCAL, name_address=LOCAL["address"]),
    ),
    "hosts_name on a worker": (settings("hosts_name"), "node-1", expected()),
}


@pytest.mark.parametrize(("given", "host", "desired"), PLANS.values(), ids=PLANS.keys())
def test_each_method_puts_its_components_on_each_kind_of_host(given, host, desired):
    assert desired == plan(given, host)


@pytest.mark.parametrize(
    ("ready", "address"),
    [
        (["master-1", "master-2"], LOCAL["address"]),
        (["master-2"], LB),
        ([], LOCAL["address"]),
        (None, LOCAL["address"]),
    ],
    ids=["itself up", "only another one up, as before joining", "none up, as before the first one", "unknown"],
)
def test_hosts_name_maps_a_node_to_itself_unless_only_others_respond(ready, address):
    assert address == plan(settings("hosts_name"), "master-1", ready)["name_address"]


def test_a_host_is_no_backend_because_its_name_begins_alike():
    backends = [{"name": "master-10", "address": "172.19.170.192", "port": 6443}]

    assert {} == plan(settings("redirect", backends=backends), "master-1")["local"]


def test_every_problem_is_reported_at_once():
    wrong = settings(
        "keepalived",
        address="slb.example.com",
        port=0,
        backends=[{"name": "master-1", "address": "master-1"}],
        proxy_address="127.0.0.1",
        proxy_port=6443,
    )

    with pytest.raises(InputError) as caught:
        plan(wrong, "master-1")

    assert [
        "external_lb_method: 'keepalived' (expected one of hosts_name, local_address, local_proxy, redirect)",
        "external_lb_address: 'slb.example.com' (expected an IP address)",
        "external_lb_port: 0 (expected a port from 1 to 65535)",
        "external_lb_backends[0].address: 'master-1' (expected an IP address)",
        (
            "external_lb_proxy_address: '127.0.0.1' (expected an address of 127.0.0.0/8 other than 127.0.0.1, "
            "which reaches only the local API server)"
        ),
        "external_lb_proxy_port: 6443 (expected a port that neither the load balancer nor an API server uses)",
    ] == [str(problem) for problem in caught.value.problems]


def test_a_name_that_no_hosts_file_can_have_is_reported_by_its_variable():
    with pytest.raises(InputError, match=r"external_lb_name: 'API_1'"):
        plan(settings("redirect", name="API_1"), "master-1")


@pytest.mark.parametrize("method", ["local_proxy", "hosts_name"])
def test_methods_that_map_the_name_need_one(method):
    with pytest.raises(InputError, match="name: nothing"):
        plan(settings(method, name=""), "master-1")


def test_a_backend_at_the_balancers_address_would_loop():
    with pytest.raises(InputError, match="load balancer would loop"):
        plan(settings(backends=[{"name": "master-1", "address": LB}]), "master-1")


CHAIN = {"family": "inet", "table": "filter", "name": "input"}
INSTALLED = HostState(["forward"], has_nft=True, owns_nft=True)
FILTERED = HostState(has_nft=True, drop_chains=[CHAIN])
REMOVAL = {"managed": True, "obsolete": ["forward"], "remove_record": True}
FIREWALL = {"firewalls": ["nftables table filter"], "drop_chains": [CHAIN]}
CHANGES = {
    "nothing to uninstall": (HostState(has_nft=True, nft_in_use=True), [], False, {}),
    "only a name to uninstall": (HostState(hosts_block=True), [], False, {"managed": True}),
    "forward needs nft": (HostState(), ["forward"], True, {"components": ["forward"], "install_nft": True}),
    "address needs no nft": (HostState(), ["address"], True, {"components": ["address"]}),
    "up to date": (INSTALLED, ["forward"], True, {"managed": True, "components": ["forward"]}),
    "the package goes with its last component": (INSTALLED, [], True, {**REMOVAL, "remove_nft": True}),
    "the package stays for a service": (INSTALLED._replace(nft_in_use=True), [], True, REMOVAL),
    "or for firewalld": (INSTALLED._replace(firewalld=True), [], True, {**REMOVAL, "firewalls": ["firewalld"]}),
    "L16 a managed firewall": (FILTERED, [], True, {**FIREWALL, "components": ["health"]}),
    "L16 an unmanaged firewall": (FILTERED, [], False, FIREWALL),
}


@pytest.mark.parametrize(("state", "components", "open_firewall", "changes"), CHANGES.values(), ids=CHANGES.keys())
def test_changes_follow_the_state_of_the_host(state, components, open_firewall, changes):
    assert changes == {key: value for key, value in required_changes(state, components, open_firewall).items() if value}
