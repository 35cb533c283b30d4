# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ARP and IPv6 Neighbor Discovery messages."""

from __future__ import annotations

import ipaddress
import struct
from typing import Optional

ETH_P_ARP = 0x0806
SOLICITATION = 135
ADVERTISEMENT = 136

_ARP = struct.Struct("!HHBBH6s4s6s4s")
_ETH_HLEN = 14


def arp_probe(mac: str, address: str) -> bytes:
    """Return an ARP probe, a request with an all-zero sender address (RFC 5227 section 2.1.1)."""
    sender = _pack_mac(mac)
    target = ipaddress.IPv4Address(address).packed
    body = _ARP.pack(1, 0x0800, 6, 4, 1, sender, bytes(4), bytes(6), target)
    return b"\xff" * 6 + sender + struct.pack("!H", ETH_P_ARP) + body


def parse_arp_reply(frame: bytes) -> Optional[tuple[str, str]]:
    """Return the IP and MAC address of an ARP reply, or None for any other frame."""
    if len(frame) < _ETH_HLEN + _ARP.size or struct.unpack_from("!H", frame, 12)[0] != ETH_P_ARP:
        return None
    kind, network, dummy, dummy, operation, mac, address, dummy, dummy = _ARP.unpack_from(frame, _ETH_HLEN)
    if (kind, network, operation) != (1, 0x0800, 2):
        return None
    return str(ipaddress.IPv4Address(address)), mac.hex(":")


def solicitation(mac: str, address: str) -> bytes:
    """Return a Neighbor Solicitation (RFC 4861 section 4.3). The kernel fills in the checksum."""
    target = ipaddress.IPv6Address(address).packed
    return struct.pack("!BBHI", SOLICITATION, 0, 0, 0) + target + b"\x01\x01" + _pack_mac(mac)


def solicited_group(address: str) -> str:
    """Return the solicited-node multicast address (RFC 4291 section 2.7.1)."""
    low = int(ipaddress.IPv6Address(address)) & 0xFFFFFF
    return str(ipaddress.IPv6Address(int(ipaddress.IPv6Address("ff02::1:ff00:0")) | low))


def parse_advertisement(message: bytes) -> Optional[tuple[str, str]]:
    """Return the IP and MAC address of a Neighbor Advertisement (RFC 4861 section 4.4), or None."""
    if len(message) < 32 or message[0] != ADVERTISEMENT:
        return None
    address = str(ipaddress.IPv6Address(message[8:24]))
    offset = 24
    while offset + 8 <= len(message):
        kind, length = message[offset], message[offset + 1]
        if kind == 2 and length == 1:
            return address, message[offset + 2 : offset + 8].hex(":")
        if length == 0:
            return None
        offset += length * 8
    return None


def _pack_mac(mac: str) -> bytes:
    return bytes.fromhex(mac.replace(":", ""))
