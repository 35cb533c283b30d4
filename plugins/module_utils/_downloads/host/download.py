# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The one way to download: through the proxy, from the first mirror that works, and again after a passing fault.

urllib has one timeout for the connection and the response, and takes its proxy from the environment.
"""

from __future__ import annotations

import errno
import re
import socket
import ssl
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from http.client import HTTPConnection, HTTPException, HTTPResponse, HTTPSConnection
from io import BufferedIOBase
from typing import Any, Optional, TypeVar
from urllib.parse import SplitResult, urljoin, urlsplit

from ..._base.host.timeouts import duration, scaled
from ..mirrors import Downloads, Server

Value = TypeVar("Value")

CONNECT_SECONDS = 15
SILENT_SECONDS = 300
"""A mirror can hold a connection until it has cached the file."""
PAUSES = (1, 4, 10, 20)
"""The seconds between the rounds, in each of which all sources are tried."""
_MAX_REDIRECTS = 10
_REDIRECTS = (301, 302, 303, 307, 308)
# The kinds of failures. Only the first can pass.
UNREACHABLE, MISSING, DENIED, PROXY_LOGIN, UNTRUSTED, DAMAGED, TOO_LARGE = range(7)
_KINDS = {401: DENIED, 403: DENIED, 404: MISSING, 407: PROXY_LOGIN, 410: MISSING}


class SourceError(Exception):
    """One source has failed."""

    def __init__(self, message: str, kind: int = UNREACHABLE, challenge: str = "") -> None:
        super().__init__(message)
        self.kind, self.challenge = kind, challenge


class DownloadError(Exception):
    """All sources have failed. `errors` has the last error of each URL."""

    def __init__(self, errors: Mapping[str, SourceError]) -> None:
        super().__init__("; ".join(f"{url}: {error}" for url, error in errors.items()))
        self.errors = errors


def read_part(file: BufferedIOBase, size: int) -> bytes:
    """Return at most `size` bytes. `HTTPResponse.read(size)` has no limit after a chunk with the length -1."""
    buffer = memoryview(bytearray(size))
    return bytes(buffer[: file.readinto(buffer)])


class Downloader:
    """Sends GET requests with the user's settings. After two rounds, none begins after `patience` seconds."""

    def __init__(self, downloads: Downloads, clock: Any, patience: float = 1800) -> None:
        self.downloads, self._clock, self._patience = downloads, clock, patience
        self._context = ssl.create_default_context()
        self._context.verify_flags &= ~ssl.VERIFY_X509_STRICT  # Python 3.13 rejects CAs that containerd accepts.
        if downloads.ca_cert:
            self._context.load_verify_locations(cadata=downloads.ca_cert)

    def first(self, sources: Sequence[Server], attempt: Callable[[Server], Value]) -> Value:
        """Return the first result of `attempt`, which raises SourceError. Raise DownloadError if there is none."""
        errors: dict[str, SourceError] = {}
        deadline = self._clock.monotonic() + scaled(self._patience)
        for number, pause in enumerate((0, *PAUSES)):
            untried = [source for source in sources if source.url not in errors]
            remaining = untried or [source for source in sources if errors[source.url].kind == UNREACHABLE]
            if not remaining or (number > 1 and self._clock.monotonic() + scaled(pause) > deadline):
                break
            self._clock.sleep(scaled(pause))
            for source in remaining:
                try:
                    return attempt(source)
                except SourceError as error:  # noqa: PERF203
                    errors[source.url] = error
        raise DownloadError(errors)

    @contextmanager
    def open(self, source: Server, accept: str = "*/*") -> Iterator[HTTPResponse]:
        """Yield the response with the status 200, after redirects. Raise SourceError."""
        url = first = urlsplit(source.url)
        for _redirect in range(_MAX_REDIRECTS):
            headers = {"Accept": accept, "User-Agent": "quorum.kube"}
            if source.username and url[:2] == first[:2]:
                headers["Authorization"] = f"Basic {source.login}"
            with self._request(url, headers) as response:
                if response.status == 200:
                    yield response
                    return
                if response.status not in _REDIRECTS:
                    raise self._status_error(url, response)
                url = urlsplit(urljoin(url.geturl(), response.getheader("Location", "")))
            if url.scheme not in ("https", first.scheme) or not url.hostname:
                raise SourceError(f"a redirect from {first.scheme} to {url.scheme}", UNTRUSTED)
        raise SourceError("too many redirects")

    @contextmanager
    def _request(self, url: SplitResult, headers: Mapping[str, str]) -> Iterator[HTTPResponse]:
        proxy = self._proxy(url)
        login = {"Proxy-Authorization": f"Basic {proxy.login}"} if proxy and proxy.username else {}
        target = (url.path or "/") + (f"?{url.query}" if url.query else "")
        if proxy and url.scheme == "http":
            target, headers = url.geturl(), {**headers, **login}
        is_connected = False
        try:
            with closing(self._connection(url, proxy, login)) as connection:
                connection.connect()
                connection.sock.settimeout(scaled(SILENT_SECONDS))
                is_connected = True
                connection.request("GET", target, headers=dict(headers))
                with connection.getresponse() as response:
                    yield response
        except (OSError, HTTPException, ValueError) as error:
            if getattr(error, "errno", 0) in (errno.ENOSPC, errno.EDQUOT):  # while the caller saves the response
                raise
            raise self._connection_error(url, error, is_connected) from None

    def _connection(self, url: SplitResult, proxy: Optional[Server], login: dict[str, str]) -> HTTPConnection:
        peer, timeout = urlsplit(proxy.url) if proxy else url, scaled(CONNECT_SECONDS)
        port = peer.port or (443 if peer.scheme == "https" else 80)
        if url.scheme == "http":
            return HTTPConnection(peer.hostname or "", port, timeout)
        connection = HTTPSConnection(peer.hostname or "", port, timeout=timeout, context=self._context)
        if proxy:
            connection.set_tunnel(url.hostname or "", url.port or 443, login)
        return connection

    def _proxy(self, url: SplitResult) -> Optional[Server]:
        return self.downloads.proxy if self.downloads.uses_proxy(url.hostname or "") else None

    def _status_error(self, url: SplitResult, response: HTTPResponse) -> SourceError:
        kind = _KINDS.get(response.status, UNREACHABLE)
        # tinyproxy returns 401 for a wrong password.
        if response.status == 401 and url.scheme == "http" and "proxy" in response.getheader("Server", "").lower():
            kind = PROXY_LOGIN
        return SourceError(f"HTTP {response.status}", kind, response.getheader("WWW-Authenticate", ""))

    def _connection_error(self, url: SplitResult, error: Exception, is_connected: bool) -> SourceError:
        proxy = self._proxy(url)
        if isinstance(error, ssl.SSLCertVerificationError):
            return SourceError(f"the certificate of {url.hostname} is invalid: {error.verify_message}", UNTRUSTED)
        if proxy and (tunnel := re.match(r"Tunnel connection failed: (\d+)", str(error))):
            status = int(tunnel[1])
            kind = PROXY_LOGIN if status in (401, 407) else DENIED if status == 403 else UNREACHABLE
            return SourceError(f"the proxy returns HTTP {status} for {url.hostname}", kind)
        if isinstance(error, socket.timeout):
            text = f"silent for {duration(SILENT_SECONDS if is_connected else CONNECT_SECONDS)}"
        else:
            text = str(getattr(error, "strerror", "") or error)
        return SourceError(f"{url.hostname}{f' through {proxy.url}' if proxy else ''}: {text}")
