# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files of the built-in pod networks. The scenario cloud sends packets through them."""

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


def test_routed_leads_to_the_address_of_each_other_node():
    assert "route replace 10.244.1.0/24 via 172.19.170.186 proto 117\n" == ROUTED.files()[pod_network.ROUTES_FILE]


def test_both_ends_of_a_tunnel_agree_on_the_mac_address():
    own, other = (network.files()[pod_network.TUNNEL_FILE] for network in (VXLAN, VXLAN._replace(node_name="node-1")))

    assert f"fdb replace {NODES[1].mac} dev quorum-vxlan dst 172.19.170.186 " in own
    assert f"ip link add quorum-vxlan address {NODES[1].mac} " in other


@pytest.mark.parametrize(
    ("network", "expected"),
    [(ROUTED, None), (ROUTED._replace(link_mtu=9000), 9000), (VXLAN, 1450), (IPV6, 1430)],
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
    ],
)
def test_a_node_that_cannot_have_pods_gets_no_files(network, expected):
    with pytest.raises(InputError) as raised:
        network.files()

    assert str(raised.value).startswith(expected)
