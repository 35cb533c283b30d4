# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks members over etcd's JSON gateway, with a client certificate.

The gateway is part of every member (etcd v3.6 documentation, dev-guide/api_grpc_gateway.md), so no program is needed
on the host, and each member's answer is its own.
"""

from __future__ import annotations

import json
import ssl
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple, Optional
from urllib.parse import urlsplit

from .._etcd.members import EndpointStatus, Members, members, status
from .http import HttpClient, tls_context

MEMBER_LIST = "/v3/cluster/member/list"
STATUS = "/v3/maintenance/status"


class NoAnswerError(OSError):
    """Nobody was reached: which says nothing of whether the member belongs to the cluster."""

    def __str__(self) -> str:
        return str(self.args[0])


class RefusedError(OSError):
    """A member has answered, with etcd's own error."""

    def __str__(self) -> str:
        return str(self.args[0])


class Credentials(NamedTuple):
    """Paths of the authority's certificate and of a client's certificate and key."""

    ca: str
    certificate: str
    key: str

    def context(self) -> ssl.SSLContext:
        try:
            return tls_context(self.ca, self.certificate, self.key)
        except OSError as error:
            raise NoAnswerError(f"the client's certificate cannot be used: {error}") from error


class Endpoint:
    """One member's client URL."""

    def __init__(self, url: str, credentials: Credentials, seconds: float = 3.0) -> None:
        self.url = url
        self.seconds = seconds
        self._credentials = credentials

    def call(self, path: str, body: Optional[Mapping[str, Any]] = None, seconds: float = 0) -> dict[str, Any]:
        """The answer to a request.

        Raises:
            NoAnswerError: When no connection came about in time, TLS included.
            RefusedError: When etcd said no.
        """
        parts = urlsplit(self.url)
        client = HttpClient(parts.hostname or "", parts.port or 443, self._credentials.context())
        try:
            code, response = client.request(path, seconds or self.seconds, json.dumps(body or {}))
        except OSError as error:
            raise NoAnswerError(f"{self.url}: {error.strerror or error}") from error
        return _parsed(self.url, code, response.decode("utf-8", "replace"))

    def members(self, linearizable: bool = False) -> Members:
        """The members as this one knows them; `linearizable` asks the quorum, and fails without one."""
        return members(self.call(MEMBER_LIST, {"linearizable": linearizable}))

    def status(self) -> EndpointStatus:
        return status(self.call(STATUS))


class StatusResponse(NamedTuple):
    """One member's status, or why there is none."""

    status: Optional[EndpointStatus]
    error: str


def ask(endpoint: Endpoint) -> StatusResponse:
    try:
        return StatusResponse(endpoint.status(), "")
    except (NoAnswerError, RefusedError) as error:
        return StatusResponse(None, str(error))


def ask_all(endpoints: Sequence[Endpoint]) -> list[StatusResponse]:
    """Every member's answer, all asked at once: one that is down costs its time-out once."""
    if not endpoints:
        return []
    with ThreadPoolExecutor(max_workers=len(endpoints)) as pool:
        return list(pool.map(ask, endpoints))


def _parsed(url: str, code: int, text: str) -> dict[str, Any]:
    try:
        found = json.loads(text)
    except ValueError:
        found = {}
    if not isinstance(found, dict):
        found = {}
    if code != 200:
        raise RefusedError(f"{url}: {found.get('message') or found.get('error') or f'HTTP status {code}'}")
    return found
