# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reach an API server through a proxy. A proxy is a URL with an optional login, and "" means a direct connection."""

from __future__ import annotations

import base64
import ipaddress
import socket
from contextlib import suppress
from http.client import HTTPConnection
from typing import Any
from urllib.parse import SplitResult, unquote, urlsplit
from urllib.request import getproxies_environment, proxy_bypass_environment  # type: ignore[attr-defined]


def client_options(proxy: str) -> dict[str, Any]:
    """Return the options of access for an HTTP proxy with a login. They override NO_PROXY."""
    if not proxy:
        return {}
    url = urlsplit(proxy)
    address = f"http://{url.hostname}:{url.port}"
    return {"proxy": address, "no_proxy": "", "proxy_headers": {"proxy_basic_auth": proxy_login(url)}}


def proxy_from_environment(url: SplitResult, no_proxy: str | None = None) -> str:
    """Return the proxy for a URL, or "". Like Go, read only the environment, and never use one for loopback."""
    if is_excepted(url, "localhost,127.0.0.0/8,::1") or is_excepted(url, no_proxy):
        return ""
    return getproxies_environment().get(url.scheme, "")


def is_excepted(url: SplitResult, no_proxy: str | None) -> bool:
    """Return whether a list, by default NO_PROXY, has the host. Like Go, accept networks and `*.example.com`."""
    if no_proxy is None:
        no_proxy = getproxies_environment().get("no", "")
    entries = [each.strip() for each in no_proxy.split(",")]
    for network in entries:
        with suppress(ValueError):
            if ipaddress.ip_address(url.hostname or "") in ipaddress.ip_network(network, strict=False):
                return True
    names = ",".join(each.removeprefix("*") for each in entries)
    return "*" in entries or bool(proxy_bypass_environment(url.netloc, {"no": names}))


def open_connection(host: str, port: int, timeout: float, proxy: str) -> socket.socket:
    """Return a TCP connection to the server, also through the SSH tunnel's proxy. Raise OSError or HTTPException."""
    if proxy:
        url = urlsplit(proxy)
        connection = HTTPConnection(url.hostname or "", url.port, timeout)
        login = base64.b64encode(proxy_login(url).encode()).decode()
        connection.set_tunnel(host, port, {"Proxy-Authorization": f"Basic {login}"} if url.username else {})
    else:
        connection = HTTPConnection(host, port, timeout)
    connection.connect()
    return connection.sock


def proxy_login(url: SplitResult) -> str:
    """Return `user:password`."""
    return unquote(f"{url.username}:{url.password or ''}")
