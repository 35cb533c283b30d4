# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the routed pod network: a bridge on each node, and a route to the pods of every other node."""

from __future__ import annotations

import ipaddress
import json
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from .._kube.api.errors import InputError, Problem
from .._net import vrrp

BRIDGE = "cni0"
TABLE = "quorum_kube_pods"
# Marks the managed routes (`ip route show proto 117`). The number is unassigned in rt_protos.
PROTOCOL = 117


class Node(NamedTuple):
    """A node. `pod_cidr` is empty until kube-controller-manager assigns it."""

    name: str
    address: str
    pod_cidr: str


def parse_nodes(node_list: Mapping[str, Any]) -> list[Node]:
    """Return the nodes of a NodeList, sorted by name."""
    nodes = []
    for item in node_list.get("items", []):
        addresses = item.get("status", {}).get("addresses", [])
        internal = [entry["address"] for entry in addresses if entry["type"] == "InternalIP"]
        nodes.append(Node(item["metadata"]["name"], (internal or [""])[0], item["spec"].get("podCIDR", "")))
    return sorted(nodes)


def routed_network(nodes: Sequence[Node], name: str, pod_subnet: str, service_subnet: str) -> dict[str, str]:
    """Return the files of a node: `conflist` for CNI, `routes` for `ip -batch`, and `rules` for nft.

    Raise InputError if the node does not exist or has no pod subnet.
    """
    local = [node for node in nodes if node.name == name]
    if not local or not local[0].pod_cidr:
        found = "no pod subnet yet" if local else "no such node"
        raise InputError([Problem(name, found, "a node with spec.podCIDR")])
    routes = [
        f"route replace {node.pod_cidr} via {node.address} proto {PROTOCOL}"
        for node in nodes
        if node.name != name and node.pod_cidr and node.address
    ]
    return {
        "conflist": _conflist(local[0].pod_cidr),
        "routes": "".join(f"{line}\n" for line in routes),
        "rules": _rules(pod_subnet, service_subnet, [node.address for node in nodes if node.address]),
    }


def _conflist(pod_cidr: str) -> str:
    bridge = {
        "type": "bridge",
        "bridge": BRIDGE,
        "isDefaultGateway": True,
        "hairpinMode": True,
        "ipMasq": False,
        "ipam": {"type": "host-local", "ranges": [[{"subnet": pod_cidr}]]},
    }
    portmap = {"type": "portmap", "capabilities": {"portMappings": True}}
    content = {"cniVersion": "1.0.0", "name": "quorum-kube", "plugins": [bridge, portmap]}
    return json.dumps(content, indent=2) + "\n"


def _family(subnet: str) -> str:
    return "ip6" if ipaddress.ip_network(subnet).version == 6 else "ip"


def _rules(pod_subnet: str, service_subnet: str, addresses: Sequence[str]) -> str:
    """Masquerade only the traffic that leaves the cluster. Drop the VRRP packets of pods to hosts.

    Until kube-proxy has its rules, a connection to a Service would take the default route, where a proxy can accept it.
    A dropped packet leaves no conntrack entry, so kube-proxy's rules apply to its retransmission.
    """
    family = _family(pod_subnet)
    internal = ", ".join([pod_subnet, *dict.fromkeys(addresses)])
    return (
        f"table inet {TABLE}\n"
        f"delete table inet {TABLE}\n"
        f"table inet {TABLE} {{\n"
        "    chain prerouting {\n"
        "        type filter hook prerouting priority raw;\n"
        f'        iifname "{BRIDGE}" meta l4proto {vrrp.PROTOCOL} {family} daddr != {pod_subnet} drop\n'
        "    }\n"
        "    chain postrouting {\n"
        "        type nat hook postrouting priority srcnat;\n"
        f'        {_family(service_subnet)} daddr {service_subnet} oifname != "lo" drop\n'
        f"        {family} saddr {pod_subnet} {family} daddr != {{ {internal} }} masquerade\n"
        "    }\n"
        "}\n"
    )
