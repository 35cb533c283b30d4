# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the network interface in the subnet of an address."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Mapping
from typing import Any

from .._base.errors import InputError, Problem
from .._base.parameters import parse_address


def interface_for(target: str, interfaces: Iterable[Mapping[str, Any]]) -> str:
    """Return the interface that is up and in the subnet of `target`. Raise InputError unless there is exactly one."""
    network = ipaddress.ip_network(target, strict=False)
    interfaces = list(interfaces)
    names = [interface["name"] for interface in interfaces if interface["up"] and subnets_with(network, interface)]
    if len(names) == 1:
        return str(names[0])
    subnets = ", ".join(
        f"{address['address']}/{address['prefix']} on {interface['name']}"
        for interface in interfaces
        for address in interface["addresses"]
        if not interface["loopback"] and not ipaddress.ip_address(address["address"]).is_link_local
    )
    found = f"{' and '.join(names)} are in it" if names else f"no interface is in it; there are {subnets or 'none'}"
    raise InputError([Problem(f"the subnet of {target}", found, "exactly one interface that is up")])


def subnets_with(network: Any, interface: Mapping[str, Any]) -> list[str]:
    """Return its subnets that overlap `network`, except loopback, link-local and single addresses (VIPs)."""
    addresses = [] if interface["loopback"] else interface["addresses"]
    subnets = (ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}").network for entry in addresses)
    routable = (subnet for subnet in subnets if subnet.num_addresses > 1 and not subnet.is_link_local)
    return [str(subnet) for subnet in routable if subnet.version == network.version and subnet.overlaps(network)]


def routed_peers(source: str, peers: Iterable[str], interfaces: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the peers outside the subnet of the local address `source`; none if the host lacks that address."""
    entries = (entry for interface in interfaces for entry in interface["addresses"])
    local = (ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}") for entry in entries)
    subnets = [address.network for address in local if address.ip == parse_address(source)]
    addresses = {peer: parse_address(peer) for peer in peers if subnets}
    return [peer for peer, address in addresses.items() if address and all(address not in net for net in subnets)]
