# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rtnetlink messages that list interfaces and their addresses.

Layouts and numbers: Linux include/uapi/linux/netlink.h, rtnetlink.h, if_link.h, if_addr.h and if.h.
"""

from __future__ import annotations

import ipaddress
import struct
from collections.abc import Iterator
from typing import Any

DUMP_LINKS = 18
DUMP_ADDRESSES = 22

_HEADER = struct.Struct("=IHHII")
_LINK = struct.Struct("=BxHiII")
_ADDRESS = struct.Struct("=BBBBI")
_ATTRIBUTE = struct.Struct("=HH")

_NLMSG_DONE, _NLMSG_ERROR = 3, 2
_RTM_NEWLINK, _RTM_NEWADDR = 16, 20
_REQUEST_DUMP = 0x301
_IFF_UP, _IFF_LOOPBACK, _IFF_RUNNING = 0x1, 0x8, 0x40
_NLA_TYPE_MASK = 0x3FFF
_IFA_F_SECONDARY = 0x1  # For IPv6, this bit means temporary.
_IFA_F_DADFAILED, _IFA_F_DEPRECATED, _IFA_F_TENTATIVE = 0x8, 0x20, 0x40
_IFLA_ADDRESS, _IFLA_IFNAME, _IFLA_MTU, _IFLA_LINKINFO = 1, 3, 4, 18
_IFLA_INFO_KIND = 1
_IFA_ADDRESS, _IFA_LOCAL = 1, 2
_FAMILIES = {2: "ipv4", 10: "ipv6"}


def dump_request(kind: int) -> bytes:
    """Return the request for all links or all addresses."""
    body = bytes(_LINK.size if kind == DUMP_LINKS else _ADDRESS.size)
    return _HEADER.pack(_HEADER.size + len(body), kind, _REQUEST_DUMP, 1, 0) + body


def is_last(data: bytes) -> bool:
    """Return whether this datagram ends the dump."""
    return any(kind in (_NLMSG_DONE, _NLMSG_ERROR) for kind, payload in _records(data))


def interfaces(links: bytes, addresses: bytes) -> list[dict[str, Any]]:
    """Return the interfaces and their addresses, both in the kernel's order."""
    by_index = dict(_link(payload) for kind, payload in _records(links) if kind == _RTM_NEWLINK)
    for kind, payload in _records(addresses):
        if kind == _RTM_NEWADDR and payload[0] in _FAMILIES:
            index, address = _address(payload)
            if index in by_index:
                by_index[index]["addresses"].append(address)
    return list(by_index.values())


def _link(payload: bytes) -> tuple[int, dict[str, Any]]:
    index, flags = _LINK.unpack_from(payload)[2:4]
    attributes = _attributes(payload[_LINK.size :])
    link_info = _attributes(attributes.get(_IFLA_LINKINFO, b""))
    return index, {
        "name": _text(attributes[_IFLA_IFNAME]),
        "index": index,
        "mac": attributes.get(_IFLA_ADDRESS, b"").hex(":"),
        "mtu": int(struct.unpack("=I", attributes[_IFLA_MTU])[0]),
        "kind": _text(link_info.get(_IFLA_INFO_KIND, b"")),
        "up": bool(flags & _IFF_UP),
        "running": bool(flags & _IFF_RUNNING),
        "loopback": bool(flags & _IFF_LOOPBACK),
        "addresses": [],
    }


def _address(payload: bytes) -> tuple[int, dict[str, Any]]:
    family, prefix, flags, _scope, index = _ADDRESS.unpack_from(payload)
    attributes = _attributes(payload[_ADDRESS.size :])
    packed = attributes.get(_IFA_LOCAL, attributes.get(_IFA_ADDRESS, b""))
    return index, {
        "address": str(ipaddress.ip_address(packed)),
        "prefix": prefix,
        "family": _FAMILIES[family],
        "secondary": bool(flags & _IFA_F_SECONDARY),
        "preferred": not flags & (_IFA_F_DADFAILED | _IFA_F_DEPRECATED | _IFA_F_TENTATIVE),
    }


def _records(data: bytes, header: struct.Struct = _HEADER) -> Iterator[tuple[int, bytes]]:
    """Yield the type and payload of each message or attribute. Both are aligned to four bytes."""
    offset = 0
    while offset + header.size <= len(data):
        length, kind = header.unpack_from(data, offset)[:2]
        if length < header.size:
            return
        yield kind, data[offset + header.size : offset + length]
        offset += (length + 3) & ~3


def _attributes(data: bytes) -> dict[int, bytes]:
    return {kind & _NLA_TYPE_MASK: payload for kind, payload in _records(data, _ATTRIBUTE)}


def _text(value: bytes) -> str:
    return value.rstrip(b"\0").decode(errors="replace")
