# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files of the built-in pod networks. tests/kubernetes/test_pod_packets.py sends packets through them."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._pod_network import pod_network
from ansible_collections.quorum.kube.plugins.module_utils._pod_network.pod_network import Node, PodNetwork, parse_nodes

NODES = [
    Node("master-1", "172.19.170.183", "10.244.0.0/24"),
    Node("node-1", "172.19.170.186", "10.244.1.0/24"),
    Node("node-2", "172.19.170.187", ""),
]
ROUTED = PodNetwork("master-1", NODES, "10.244.0.0/16", "10.96.0.0/16", 0, 1500)
VXLAN = ROUTED._replace(vxlan_port=4789)
IPV6 = PodNetwork("a", [Node("a", "fd77::183", "fd88::/64")], "fd88::/56", "fd99::/112", 4789, 1500)
DUAL_PODS, DUAL_SERVICES = "10.244.0.0/16,fd88::/56", "10.96.0.0/16,fd99::/112"
DUAL = PodNetwork("a", [Node("a", "10.0.0.1", "10.244.0.0/24,fd88::/64")], DUAL_PODS, DUAL_SERVICES, 4789, 1500)
ADDRESSES = {node.name: [node.address] for node in NODES}


def item(name, pod_cidr, created="2026-01-01T00:00:00Z", **status):
    status = {"conditions": [{"type": "Ready", "status": "True"}], **status}
    return {"metadata": {"name": name, "creationTimestamp": created}, "spec": {"podCIDR": pod_cidr}, "status": status}


def test_the_address_of_a_node_comes_from_the_inventory():
    forged = [{"type": "InternalIP", "address": "172.19.170.186\nnetns exec x touch MARKER"}]
    items = [item("node-2", ""), item("node-1", "10.244.1.0/24", addresses=forged)]

    assert (NODES[1:], []) == parse_nodes(items, ADDRESSES, "10.244.0.0/16", "")


@pytest.mark.parametrize(
    "pod_cidr", ["10.244.2.0/24\nlink delete eth0", "172.19.170.0/24", "10.244.0.0/16", "10.244.1.128/25", "fd88::/64"]
)
def test_a_subnet_that_is_not_a_free_part_of_the_pod_subnet_gets_no_route(pod_cidr):
    items = [item("node-2", pod_cidr, "2026-02-01T00:00:00Z"), item("node-1", "10.244.1.0/24")]

    nodes, warnings = parse_nodes(items, ADDRESSES, "10.244.0.0/16", "")

    assert (NODES[1:], 1) == (nodes, len(warnings))


def test_a_node_outside_the_inventory_gets_no_route():
    nodes, warnings = parse_nodes([item("removed", "10.244.9.0/24")], ADDRESSES, "10.244.0.0/16", "")

    assert ([], ["the node removed is not in the inventory, so its pods get no route; add or delete it"]) == (
        nodes,
        warnings,
    )


def dual_item(number, address, pod_cidrs=None, kind="InternalIP"):
    found = item(f"n{number}", "", f"2026-0{number}-01T00:00:00Z", addresses=[{"type": kind, "address": address}])
    return {**found, "spec": {"podCIDRs": pod_cidrs or [f"10.244.{number}.0/24", f"fd88:0:0:{number}::/64"]}}


def parse_dual(*items, pod_subnet=DUAL_PODS):
    addresses = {"n1": ["10.0.0.1"], "n2": ["10.0.0.2"], "n3": ["10.0.0.3", "fd77::3"]}
    return parse_nodes(items, addresses, pod_subnet, DUAL_SERVICES)


def test_the_second_address_comes_from_the_inventory_and_else_from_the_node():
    assert (
        [
            Node("n1", "10.0.0.1", "10.244.1.0/24,fd88:0:0:1::/64", "", "fd77::1"),
            Node("n3", "10.0.0.3", "10.244.3.0/24,fd88:0:0:3::/64", "", "fd77::3"),
        ],
        [],
    ) == parse_dual(dual_item(1, "FD77:0::1"), dual_item(3, "fd77::33"))


def test_a_cluster_with_one_family_ignores_the_other():
    expected = [Node("n3", "10.0.0.3", "10.244.3.0/24")]

    assert (expected, []) == parse_dual(dual_item(3, "fd77::3"), pod_subnet="10.244.0.0/16")


@pytest.mark.parametrize(
    "liar",
    [
        *(dual_item(2, text) for text in ("fd77::2\nlink delete eth0", "fd77::2%\nlink delete eth0", "10.0.0.9")),
        *(dual_item(2, text) for text in ("::", "::1", "fe80::2", "ff02::1", "::ffff:10.0.0.9")),
        pytest.param(dual_item(2, "fd77::3"), id="of the inventory"),
        pytest.param(dual_item(2, "fd88::9"), id="of a pod"),
        pytest.param(dual_item(2, "fd99::9"), id="of a Service"),
        pytest.param(dual_item(2, "fd77::2", kind="ExternalIP"), id="external"),
    ],
)
def test_a_node_cannot_claim_an_address_that_is_not_free(liar):
    nodes, warnings = parse_dual(liar, dual_item(1, "fd77::1"))

    assert ["fd77::1", ""] == [node.second_address for node in nodes]
    assert ["the node n2 has no valid IPv6 address of its own"] == [text.split(",")[0] for text in warnings]


def test_nodes_that_report_the_same_address_both_keep_their_route():
    nodes, warnings = parse_dual(dual_item(1, "fd77:0::2"), dual_item(2, "fd77::2"), dual_item(3, ""))

    routed = PodNetwork("n3", nodes, DUAL_PODS, DUAL_SERVICES, 0, 1500)

    assert "route replace fd88:0:0:2::/64 via fd77::2 " in routed.files()[pod_network.ROUTES_FILE]
    assert "{ fd88::/56, fd77::2, fd77::3 }" in routed.files()[pod_network.RULES_FILE]
    assert "fd77:" not in "".join(routed._replace(vxlan_port=4789).files().values())
    assert ["the nodes n1 and n2 report the same address fd77::2"] == [text.split(",")[0] for text in warnings]


@pytest.mark.parametrize("second", [[], ["fd88:0:0:1::/64"], ["fd77::/64"], ["10.244.9.0/24"]])
def test_a_node_with_one_valid_subnet_keeps_that_family(second):
    nodes, warnings = parse_dual(dual_item(2, "fd77::2", ["10.244.2.0/24", *second]), dual_item(1, "fd77::1"))

    assert "10.244.2.0/24" == nodes[1].pod_cidr
    assert ["the node n2 gets no IPv6 route"] == [text.split(",")[0] for text in warnings]


@pytest.mark.parametrize(("own", "other"), [("", "fd77::2"), ("fd77::1", "")])
def test_routed_keeps_the_primary_family_without_a_second_address(own, other):
    nodes = parse_dual(dual_item(1, own), dual_item(2, other))[0]

    files = PodNetwork("n1", nodes, DUAL_PODS, DUAL_SERVICES, 0, 1500).files()

    assert "route replace 10.244.2.0/24 via 10.0.0.2 proto 117\n" == files[pod_network.ROUTES_FILE]


def test_routed_leads_to_the_address_of_each_other_node():
    assert "route replace 10.244.1.0/24 via 172.19.170.186 proto 117\n" == ROUTED.files()[pod_network.ROUTES_FILE]


def test_both_ends_of_a_tunnel_agree_on_the_mac_address():
    own, other = (network.files()[pod_network.TUNNEL_FILE] for network in (VXLAN, VXLAN._replace(node_name="node-1")))

    assert f"fdb replace {NODES[1].mac} dev quorum-vxlan dst 172.19.170.186 " in own
    assert f"ip link add quorum-vxlan address {NODES[1].mac} " in other


@pytest.mark.parametrize(
    ("network", "expected"),
    [(ROUTED, None), (ROUTED._replace(link_mtu=9000), 9000), (VXLAN, 1450), (IPV6, 1430), (DUAL, 1450)],
)
def test_the_pods_get_the_mtu_of_the_link_without_the_headers(network, expected):
    assert expected == json.loads(network.files()[pod_network.BRIDGE_FILE])["plugins"][0].get("mtu")


@pytest.mark.parametrize(
    ("network", "expected"),
    [
        (
            ROUTED,
            "ip saddr 10.244.0.0/16 ip daddr != { 10.244.0.0/16, 172.19.170.183, 172.19.170.186, 172.19.170.187 }",
        ),
        (VXLAN, "ip saddr 10.244.0.0/16 ip daddr != { 10.244.0.0/16 }"),
        (IPV6, "ip6 saddr fd88::/56 ip6 daddr != { fd88::/56 }"),
    ],
)
def test_with_vxlan_no_packet_leaves_a_node_with_the_address_of_a_pod(network, expected):
    assert f"{expected} masquerade" in network.files()[pod_network.RULES_FILE]


@pytest.mark.parametrize(
    ("network", "expected"),
    [
        (VXLAN._replace(node_name="node-2"), "node-2: no valid pod subnet"),
        (VXLAN._replace(node_name="node-3"), "node-3: no such Node"),
        (IPV6._replace(link_mtu=1300), "MTU: 1300 (expected 1350 or more)"),
        (DUAL._replace(link_mtu=1329), "MTU: 1329 (expected 1330 or more)"),
    ],
)
def test_a_node_that_cannot_have_pods_gets_no_files(network, expected):
    with pytest.raises(InputError) as raised:
        network.files()

    assert str(raised.value).startswith(expected)
