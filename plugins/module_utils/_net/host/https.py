# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The HTTPS client: one request per connection, no proxies, no redirects."""

from __future__ import annotations

import io
import re
import socket
import ssl
import sys
import time
from collections.abc import Callable, Generator, Iterator
from contextlib import contextmanager
from typing import Any, NamedTuple, Optional

from ..._base.host.timeouts import scaled
from ..._base.urls import bracketed

MAX_UNVERIFIED_BYTES = 1 << 20
"""The limit for a server whose name is not verified. Any host can take the VIP, and each kubelet has a certificate."""
_NAME = re.compile(r"[\w.:%-]+", re.ASCII)


def tls_context(
    ca_cert: Optional[str] = None,
    client_cert: Optional[str] = None,
    client_key: Optional[str] = None,
    *,
    check_hostname: bool = True,
) -> ssl.SSLContext:
    """Return a context that verifies the server with `ca_cert`, or not at all if that is None."""
    if ca_cert is not None and check_hostname:
        context = ssl.create_default_context(cafile=ca_cert)
    else:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        if ca_cert is None:
            context.verify_mode = ssl.CERT_NONE
        else:
            context.load_verify_locations(ca_cert)
    if client_cert:
        context.load_cert_chain(client_cert, client_key)
    return context


def status_code(head: bytes) -> Optional[int]:
    """Return the code in the status line, or None if the bytes are not an HTTP response."""
    match = re.match(rb"HTTP/\d(?:\.\d)? (\d{3})(?: |\r\n|$)", head)
    return int(match.group(1)) if match else None


def _countdown(timeout: float) -> Callable[[], float]:
    """Return a function that returns the remaining seconds, or raises a timeout."""
    deadline = time.monotonic() + timeout

    def remaining() -> float:
        seconds = deadline - time.monotonic()
        if seconds <= 0:
            raise socket.timeout("timed out")
        return seconds

    return remaining


class _LimitedReader(io.RawIOBase):
    """Ends after `limit` bytes. The limit of HTTPResponse.read is not enough: a chunk of size -1 lifts it."""

    def __init__(self, connection: socket.socket, limit: int, timeout: Callable[[], float]) -> None:
        self._connection, self._remaining, self._timeout = connection, limit, timeout

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        self._connection.settimeout(self._timeout())
        count = self._connection.recv_into(buffer, min(len(buffer), self._remaining)) if self._remaining else 0
        self._remaining -= count
        return count


class HttpClient(NamedTuple):
    """A client of one server; `server_name` defaults to `address`. Network and TLS failures raise OSError."""

    address: str
    port: int
    context: ssl.SSLContext
    server_name: str = ""
    headers: tuple[str, ...] = ("Connection: close",)
    dial: Optional[Callable[[], socket.socket]] = None  # opens the connection of a request, instead of a direct one

    def request(self, path: str, timeout: float, json_body: Optional[str] = None) -> tuple[int, bytes]:
        """Return status and body of a GET, or of a POST of `json_body`. Each socket operation has `timeout` seconds."""
        return self._request(path, json_body, lambda: scaled(timeout))

    def request_within(self, path: str, timeout: float, json_body: Optional[str] = None) -> tuple[int, bytes]:
        """Like `request`, but with `timeout` seconds in total."""
        return self._request(path, json_body, _countdown(scaled(timeout)))

    def _request(self, path: str, json_body: Optional[str], timeout: Callable[[], float]) -> tuple[int, bytes]:
        # This loads the email package, which modules that only probe should not pay for.
        from http.client import HTTPException, HTTPResponse

        try:
            with self._send(path, json_body, timeout) as connection, HTTPResponse(connection) as response:
                limit = None if self.context.check_hostname else MAX_UNVERIFIED_BYTES
                with_headers = 2 * limit if limit else sys.maxsize
                response.fp.close()
                response.fp = io.BufferedReader(_LimitedReader(connection, with_headers, timeout))
                response.begin()
                return response.status, response.read(limit)
        except HTTPException as error:
            raise ConnectionError(str(error)) from error

    def lines(self, path: str, timeout: float, json_body: Optional[str] = None) -> Generator[bytes, None, None]:
        """Yield b"" at status 200, then each line as it arrives. The server may be silent for `timeout` seconds.

        A server whose host has died, or does not accept the connection, raises OSError within about 10 s.
        """
        from http.client import HTTPException, HTTPResponse

        try:
            with self._send(path, json_body, lambda: 5) as connection, HTTPResponse(connection) as response:
                connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
                for option, value in ((socket.TCP_KEEPIDLE, 5), (socket.TCP_KEEPINTVL, 2), (socket.TCP_KEEPCNT, 3)):
                    connection.setsockopt(socket.IPPROTO_TCP, option, value)
                connection.settimeout(timeout)
                response.begin()
                if response.status != 200:
                    raise ConnectionError(f"the server returns {response.status} {response.reason}")
                yield b""
                yield from response
        except HTTPException as error:
            raise ConnectionError(str(error)) from error

    def probe(self, path: str, timeout: float) -> tuple[Optional[int], Optional[dict[str, Any]]]:
        """Return the status of a GET and the server's certificate, within `timeout` seconds in total.

        The status is None without an HTTP response. The certificate is None unless it was verified.
        """
        remaining = _countdown(timeout)
        with self._send(path, None, remaining) as connection:
            certificate = connection.getpeercert() or None
            head = b""
            while b"\r\n" not in head and len(head) < 4096:
                connection.settimeout(remaining())
                chunk = connection.recv(1024)
                if not chunk:
                    break
                head += chunk
        return status_code(head), certificate

    def certificate(self, timeout: float) -> bytes:
        """Return the server's certificate in DER."""
        tcp = socket.create_connection((self.address, self.port), scaled(timeout))
        with tcp, self.context.wrap_socket(tcp, server_hostname=self.server_name or self.address) as connection:
            return connection.getpeercert(binary_form=True) or b""

    @contextmanager
    def _send(self, path: str, json_body: Optional[str], timeout: Callable[[], float]) -> Iterator[ssl.SSLSocket]:
        name = self.server_name or self.address
        # A kubelet can report any text as its address, and nss-myhostname resolves any that ends with ".localhost".
        # Line breaks in it would add a request, with this client's certificate.
        if not _NAME.fullmatch(name):
            raise ConnectionError(f"{name[:60]!r} is neither a hostname nor an address")
        headers = [f"Host: {bracketed(name)}", "User-Agent: quorum.kube", *self.headers]
        if json_body:
            headers += ["Content-Type: application/json", f"Content-Length: {len(json_body.encode())}"]
        message = "\r\n".join([f"{'POST' if json_body else 'GET'} {path} HTTP/1.1", *headers, "", json_body or ""])
        with self.dial() if self.dial else socket.create_connection((self.address, self.port), timeout()) as tcp:
            tcp.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            tcp.settimeout(timeout())
            with self.context.wrap_socket(tcp, server_hostname=name) as connection:
                connection.settimeout(timeout())
                connection.sendall(message.encode())
                yield connection
