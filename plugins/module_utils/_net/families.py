# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The IP families of a cluster: one, or both for dual stack.

Kubernetes takes a list as one text with commas. Its first entry sets the primary family (KEP-563, stable in 1.23).
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable
from typing import Union

Subnet = Union[ipaddress.IPv4Network, ipaddress.IPv6Network]


def parse_subnets(text: str) -> tuple[Subnet, ...]:
    """Return the subnets in a text such as `10.244.0.0/16,fd00:10:244::/56`. Raise ValueError for an invalid one."""
    if not text:
        return ()
    return tuple(ipaddress.ip_network(part.strip()) for part in text.split(","))


def comma_list(entries: Iterable[object]) -> str:
    """Return subnets or addresses as Kubernetes takes them."""
    return ",".join(map(str, entries))


def canonical_subnets(text: str) -> str:
    """Return subnets in the spelling of the topology, or else the text. kubeadm keeps `2001:db8:42:0::/56` as it is."""
    try:
        return comma_list(parse_subnets(text))
    except ValueError:
        return text


def canonical_address(name: str) -> str:
    """Return an IP address in its canonical spelling, or else the name."""
    try:
        return str(ipaddress.ip_address(name))
    except ValueError:
        return name


def reported_address(text: str, version: int) -> str:
    """Return the address that a Node reports if a host can have it in this IP version, or "".

    Go and the kernel take `::ffff:192.0.2.1` for the IPv4 address in it, which can be that of another node.
    """
    try:
        address = ipaddress.ip_address(text)
    except ValueError:
        return ""
    is_special = address.is_unspecified or address.is_loopback or address.is_link_local or address.is_multicast
    is_alias = "%" in text or getattr(address, "ipv4_mapped", None) is not None
    return "" if is_special or is_alias or address.version != version else str(address)


def ip_version(text: str) -> int:
    """Return the IP version of an address or a subnet. The text need not be valid."""
    return 6 if ":" in text else 4


def family_of(text: str) -> str:
    """Return `IPv4` or `IPv6` for an address or a subnet."""
    return f"IPv{ip_version(text)}"
