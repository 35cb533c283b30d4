# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse VRRP advertisements."""

from __future__ import annotations

import ipaddress
import re
import struct
from collections.abc import Iterable
from typing import NamedTuple, Optional

PROTOCOL = 112
TTL = 255  # RFC 9568 section 5.1.1.3
_TTL_OFFSETS = {4: 8, 6: 7}
GROUPS = {4: "224.0.0.18", 6: "ff02::12"}


class Advertisement(NamedTuple):
    """A VRRP advertisement and its sender."""

    source: str
    vrid: int
    version: int
    priority: int
    addresses: tuple[str, ...]


def parse_advertisement(payload: bytes, source: str) -> Optional[Advertisement]:
    """Parse VRRP version 2 (RFC 3768 section 5.1) or 3 (RFC 9568 section 5.1). Return None for anything else."""
    if len(payload) < 8:
        return None
    first, vrid, priority, count = struct.unpack_from("!BBBB", payload)
    version, kind = first >> 4, first & 0x0F
    if version not in (2, 3) or kind != 1 or vrid == 0:
        return None
    size = 16 if ":" in source else 4
    end = 8 + count * size
    if len(payload) < end or (version == 2 and size == 16):
        return None
    packed = [payload[start : start + size] for start in range(8, end, size)]
    return Advertisement(source, vrid, version, priority, tuple(str(ipaddress.ip_address(part)) for part in packed))


def ip4_payload(packet: bytes) -> tuple[str, bytes]:
    """Return the source address and the payload of an IPv4 packet (RFC 791 section 3.1)."""
    length = (packet[0] & 0x0F) * 4
    return str(ipaddress.IPv4Address(packet[12:16])), packet[length:]


def parse_packet(packet: bytes, ip_version: int, routed_peers: Iterable[str] = ()) -> Optional[Advertisement]:
    """Return the advertisement in an IP packet. Ignore a forwarded one, unless it comes from `routed_peers`."""
    source, payload = ip4_payload(packet) if ip_version == 4 else (ipaddress.IPv6Address(packet[8:24]), packet[40:])
    is_forwarded = packet[_TTL_OFFSETS[ip_version]] != TTL
    if is_forwarded and ipaddress.ip_address(source) not in map(ipaddress.ip_address, routed_peers):
        return None
    return parse_advertisement(payload, str(source))


def is_configured(text: str, vrid: int, address: str) -> bool:
    """Return whether a keepalived configuration contains the router ID and the VIP."""
    words = [word for line in text.splitlines() for word in re.split("[#!]", line)[0].split()]
    has_vrid = ("virtual_router_id", str(vrid)) in zip(words, words[1:])
    return has_vrid and address in {word.partition("/")[0] for word in words}
