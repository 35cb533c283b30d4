# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse the listening sockets in the tables of /proc/net."""

from __future__ import annotations

import ipaddress
import sys
from typing import NamedTuple

_LISTEN = "0A"
_UNCONNECTED = "07"


class Listener(NamedTuple):
    """A listening socket. The inode identifies the process that holds it."""

    protocol: str
    address: str
    port: int
    inode: int


def listeners(protocol: str, table: str) -> list[Listener]:
    """Return the listening TCP or unconnected UDP sockets (Linux Documentation/networking/proc_net_tcp.rst)."""
    state = _LISTEN if protocol == "tcp" else _UNCONNECTED
    sockets = []
    for line in table.splitlines()[1:]:
        fields = line.split()
        if len(fields) > 9 and fields[3] == state:
            address, port = fields[1].split(":")
            sockets.append(Listener(protocol, _address(address), int(port, 16), int(fields[9])))
    return sockets


def _address(text: str) -> str:
    """Decode an address that the kernel prints as 32-bit words in the byte order of the host."""
    words = [text[start : start + 8] for start in range(0, len(text), 8)]
    return str(ipaddress.ip_address(b"".join(int(word, 16).to_bytes(4, sys.byteorder) for word in words)))
