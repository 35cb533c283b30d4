# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client of the JSON gateway that every etcd member serves (etcd's dev-guide/api_grpc_gateway.md)."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple, Optional
from urllib.parse import urlsplit

from ..._net.host.https import HttpClient, tls_context
from ..cluster import EtcdCluster, MemberStatus
from ..members import EndpointStatus, MemberList, parse_members, parse_status
from ..paths import CA_CERT, PKI_DIR
from ..urls import client_url, peer_url

_MEMBER_KEYS = {
    "name": {"type": "str", "required": True},
    "address": {"type": "str", "required": True},
    "addresses": {"type": "list", "elements": "str"},
    "names": {"type": "list", "elements": "str"},
}
CLIENT_OPTIONS: Mapping[str, Any] = {
    "members": {"type": "list", "elements": "dict", "required": True, "options": _MEMBER_KEYS},
    "member_name": {"type": "str", "default": ""},
    "ca_cert": {"type": "path", "default": CA_CERT},
    "client_cert": {"type": "path", "default": f"{PKI_DIR}/health.crt"},
    "client_key": {"type": "path", "default": f"{PKI_DIR}/health.key", "no_log": False},
}


class EtcdError(OSError):
    """A request to etcd, or an operation on a member, has failed."""


class RejectedError(EtcdError):
    """A member has responded with an error."""


class StatusResponse(NamedTuple):
    """The status of an endpoint, or why there is none."""

    status: Optional[EndpointStatus]
    error: str


class EtcdClient(NamedTuple):
    """A client of the inventory's members. Timeouts are in seconds."""

    addresses: Mapping[str, str]  # by member name
    member_name: str
    tls_files: Sequence[str]  # the CA certificate, the client certificate and its key
    timeout: float = 3.0

    @classmethod
    def from_options(cls, options: Mapping[str, Any], timeout: float = 3.0) -> EtcdClient:
        """Parse the CLIENT_OPTIONS of a module."""
        addresses = {member["name"]: member["address"] for member in options["members"]}
        tls_files = (options["ca_cert"], options["client_cert"], options["client_key"])
        return cls(addresses, options["member_name"], tls_files, timeout)

    @property
    def peer_url(self) -> str:
        """The peer URL of this host, or "" if the inventory does not list it as a member."""
        address = self.addresses.get(self.member_name)
        return peer_url(address) if address else ""

    def call(self, url: str, path: str, body: Optional[Mapping[str, Any]] = None, timeout: float = 0) -> dict[str, Any]:
        """Return the response of the member at `url`. Raise RejectedError, or EtcdError if it is unreachable."""
        try:
            context = tls_context(*self.tls_files)
        except OSError as error:
            raise EtcdError(f"cannot load the client certificate: {error}") from error
        parts = urlsplit(url)
        http = HttpClient(parts.hostname or "", parts.port or 443, context)
        try:
            code, response = http.request(path, timeout or self.timeout, json.dumps(body or {}))
        except OSError as error:
            raise EtcdError(f"{url}: {error.strerror or error}") from error
        return parse_response(url, code, response.decode("utf-8", "replace"))

    def list_members(self, url: str, linearizable: bool = False, timeout: float = 0) -> MemberList:
        """Return the member list. A linearizable request fails without a quorum."""
        return parse_members(self.call(url, "/v3/cluster/member/list", {"linearizable": linearizable}, timeout))

    def status(self, url: str) -> StatusResponse:
        """Return the status of an endpoint; never raise."""
        try:
            return StatusResponse(parse_status(self.call(url, "/v3/maintenance/status")), "")
        except EtcdError as error:
            return StatusResponse(None, str(error))

    def read_cluster(self) -> EtcdCluster:
        """Return the status of all members, including those that only the cluster knows."""
        responses = self._statuses([client_url(address) for address in self.addresses.values()])
        errors = [response.error for response in responses.values() if response.error]
        statuses = {url: response.status for url, response in responses.items() if response.status}
        # The leader has the current member list. That of a member without a leader may be long outdated.
        for url in sorted(statuses, key=lambda url: (not statuses[url].is_leader, not statuses[url].leader)):
            try:
                member_list = self.list_members(url)
                return EtcdCluster(member_list, self._member_statuses(member_list, responses), tuple(errors))
            except EtcdError as error:  # noqa: PERF203
                errors.append(str(error))
        return EtcdCluster(None, (), tuple(errors))

    def _member_statuses(self, member_list: MemberList, known: dict[str, StatusResponse]) -> tuple[MemberStatus, ...]:
        # Prefer a client URL whose status is already known.
        urls = [max(member.client_urls, key=lambda url: url in known, default="") for member in member_list.members]
        responses = {**known, "": StatusResponse(None, "it has never started")}
        responses.update(self._statuses([url for url in urls if url not in responses]))
        return tuple(MemberStatus(member, *responses[url]) for member, url in zip(member_list.members, urls))

    def _statuses(self, urls: Sequence[str]) -> dict[str, StatusResponse]:
        # In parallel, so that unreachable members cost only one timeout.
        with ThreadPoolExecutor(max_workers=len(urls) or 1) as pool:
            return dict(zip(urls, pool.map(self.status, urls)))


def parse_response(url: str, code: int, text: str) -> dict[str, Any]:
    """Return the JSON object in a response. Raise RejectedError unless the status is 200."""
    try:
        body = dict(json.loads(text))
    except (TypeError, ValueError):
        body = {}
    if code != 200:
        raise RejectedError(f"{url}: {body.get('message') or body.get('error') or f'HTTP status {code}'}")
    return body
