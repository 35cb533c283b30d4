# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask one DNS server whether it knows a name (RFC 1035). The resolver of the C library cannot select a server."""

from __future__ import annotations

import socket
import struct

_NXDOMAIN = 3
_RESPONSE_CODES = {2: "SERVFAIL", _NXDOMAIN: "NXDOMAIN", 5: "REFUSED"}
_PADDING_BYTES = 4000


class UnknownNameError(ConnectionError):
    """The server works, and says that the name does not exist."""


def look_up(
    name: str, server: str, *, tcp: bool = False, large: bool = False, port: int = 53, timeout: float = 2
) -> None:
    """Raise OSError unless the server responds without an error within `timeout` seconds.

    A large query uses TCP and is padded (RFC 7830) to fill several packets, which a path with a wrong MTU drops.
    """
    labels = b"".join(bytes([len(label)]) + label for label in name.strip(".").encode().split(b"."))
    query = struct.pack("!6H", 1, 0x0100, 1, 0, 0, large) + labels + struct.pack("!B2H", 0, 1, 1)
    if large:
        query += struct.pack("!B2HI3H", 0, 41, 512, 0, _PADDING_BYTES + 4, 12, _PADDING_BYTES) + bytes(_PADDING_BYTES)
    is_stream = tcp or large
    prefix = struct.pack("!H", len(query)) if is_stream else b""
    family = socket.AF_INET6 if ":" in server else socket.AF_INET
    with socket.socket(family, socket.SOCK_STREAM if is_stream else socket.SOCK_DGRAM) as connection:
        connection.settimeout(timeout)
        connection.connect((server, port))
        connection.sendall(prefix + query)
        with connection.makefile("rb") as response:
            header = response.read(len(prefix) + 4)[len(prefix) :]
    if len(header) < 4:
        raise ConnectionError("closed without a response")
    if code := header[3] & 0x0F:
        error = UnknownNameError if code == _NXDOMAIN else ConnectionError
        raise error(f"{_RESPONSE_CODES.get(code, f'response code {code}')} for {name}")
