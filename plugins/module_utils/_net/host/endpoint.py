# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Probe an API endpoint with new TLS connections."""

from __future__ import annotations

import errno
import socket
import ssl
import time
from collections.abc import Sequence
from typing import Any, NamedTuple, Optional

from ..._base.host.timeouts import scaled
from ..endpoint import OK, REFUSED, RESET, TIMEOUT, UNREACHABLE, Attempt, subject_alt_names, verify_hostname
from .https import HttpClient

_KINDS = {errno.ECONNREFUSED: REFUSED, errno.ECONNRESET: RESET, errno.EPIPE: RESET, errno.ETIMEDOUT: TIMEOUT}


class ProbeRequest(NamedTuple):
    """An HTTP GET that succeeds with one of `statuses` within `timeout` seconds."""

    server_name: str
    path: str
    statuses: Sequence[int]
    timeout: float
    context: ssl.SSLContext

    def send(self, address: str, port: int) -> Attempt:
        """Send the request over a new connection. Return failures instead of raising them."""
        client = HttpClient(address, port, self.context, self.server_name)
        start = time.monotonic()
        try:
            status, certificate = client.probe(self.path, scaled(self.timeout))
        except (OSError, ValueError) as error:
            return failed_attempt(error, (time.monotonic() - start) * 1000)
        kind, detail = OK, ""
        if certificate and not verify_hostname(sans := subject_alt_names(certificate), self.server_name):
            kind, detail = "name not in certificate", f"{self.server_name} is not among {', '.join(sans) or 'no names'}"
        elif status is None:
            kind, detail = RESET, "closed without an HTTP response"
        elif status not in self.statuses:
            kind, detail = f"http {status}", f"HTTP {status} to {self.path}"
        return Attempt(kind, (time.monotonic() - start) * 1000, detail, certificate)


def failed_attempt(error: Exception, milliseconds: float = 0.0) -> Attempt:
    """Classify the error of a name lookup or a connection."""
    if isinstance(error, ssl.SSLCertVerificationError):
        return Attempt("tls", milliseconds, f"the certificate is not trusted: {error.verify_message}")
    if isinstance(error, socket.gaierror):
        kind = "name not resolved"
    elif isinstance(error, socket.timeout):
        kind = TIMEOUT
    elif isinstance(error, (ssl.SSLEOFError, ssl.SSLZeroReturnError)):
        kind = RESET
    elif isinstance(error, (ssl.SSLError, ValueError)):
        kind = "tls"
    else:
        kind = _KINDS.get(getattr(error, "errno", 0), UNREACHABLE)
    return Attempt(kind, milliseconds, str(getattr(error, "strerror", None) or error))


def resolve(name: str) -> list[str]:
    """Return the distinct addresses of a name in the resolver's order. Raise OSError if it has none."""
    entries: list[Any] = socket.getaddrinfo(name, None, type=socket.SOCK_STREAM)
    # getnameinfo appends the zone, without which a link-local IPv6 address is unreachable.
    return list(dict.fromkeys(socket.getnameinfo(entry[4], socket.NI_NUMERICHOST)[0] for entry in entries))


def is_local(address: str) -> bool:
    """Return whether this host has the address: it can then be the source of a packet to itself.

    A bind alone proves nothing, because haproxy needs `ip_nonlocal_bind`.
    """
    ends = _look_up_route(address, from_itself=True)
    return ends is not None and ends[0] == ends[1]


def has_route(address: str) -> bool:
    """Return whether this host can send to the address. A blackhole route, or one without a source, does not count."""
    return _look_up_route(address) is not None


def _look_up_route(address: str, from_itself: bool = False) -> Optional[tuple[str, str]]:
    """Return the source and the destination that a packet would have, or None. A UDP socket sends none to connect."""
    try:
        family, kind, _protocol, _name, target = socket.getaddrinfo(address, 9, type=socket.SOCK_DGRAM)[0]
        with socket.socket(family, kind) as probe:
            # For a secondary IPv4 address, the kernel would choose the primary one of its subnet. It rejects a foreign
            # IPv4 source when connecting. With IPv6 it does not, but prefers the destination itself (RFC 6724, rule 1).
            if from_itself and family == socket.AF_INET:
                probe.bind((target[0], 0))
            probe.connect(target)
            return probe.getsockname()[0], str(target[0])
    except OSError:
        return None
