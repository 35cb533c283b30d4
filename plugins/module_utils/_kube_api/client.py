# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The client of the Kubernetes API, for a task or the command: its requests, and the server's kinds.

A worker can serve an aggregated API or a kubelet's data. So the client follows no redirect, and no name that it gets
from a server leads out of its API.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from http import HTTPStatus
from typing import Any, NamedTuple
from urllib.parse import quote, unquote, urlencode

from .._base.api_json import parse_response
from .._base.json_for_yaml import json_for_yaml
from .._kube.api.objects import mapping, mappings, text
from .api_reader import StatusError, api_path, cluster_error
from .kubeconfig import Context
from .session import Session
from .transport import JSON, Request, Transport, as_input_error

MAX_TEXT = 1 << 20
_API_PATH = re.compile(r"/(?:api|apis/([^/]+))/([^/]+)(?:/namespaces/[^/]+(?=/))?/?([^/]*)")


class Response(NamedTuple):
    """A JSON object, the server's warnings, and whether the request has created that object."""

    value: Any
    warnings: list[str]
    is_created: bool


class Resource(NamedTuple):
    """A kind that the server serves."""

    api_version: str
    name: str
    is_namespaced: bool

    def path(self, namespace: str = "", name: str = "") -> str:
        """Return the path of an object, or of the collection."""
        collection = api_path(self.api_version, self.name, namespace if self.is_namespaced else "")
        return f"{collection}/{quote(name, safe='')}" if name else collection


class Client:
    """Selects its cluster at the first use. Its methods raise StatusError for a rejection, and otherwise InputError."""

    def __init__(self, options: Mapping[str, Any]) -> None:
        self.options = options
        self._kinds: dict[str, dict[str, Resource]] = {}
        self._session = Session(Transport(options), self._serves)

    @property
    def context(self) -> Context:
        """The context of the kubeconfig, with the options in it."""
        return self._session.transport.context

    @property
    def server(self) -> str:
        """The URL of the API server."""
        return self._session.transport.server

    def close(self) -> None:
        """Close the connections."""
        self._session.transport.close()

    @contextmanager
    def polling(self) -> Iterator[None]:
        """During the block, each request has one short attempt. That is for a caller with a deadline of its own."""
        previous, self._session.is_polling = self._session.is_polling, True
        try:
            yield
        finally:
            self._session.is_polling = previous

    def resource(self, api_version: str, kind: str) -> Resource | None:
        """Return a kind, or None if it is not served. Only an unknown kind makes the client ask again."""
        if kind not in self._kinds.get(api_version, {}):
            self._kinds[api_version] = {
                text(each.get("kind")): Resource(api_version, text(each.get("name")), each.get("namespaced") is True)
                for each in self._resources(api_version)
                if "/" not in text(each.get("name"))  # a subresource
            }
        found = self._kinds[api_version].get(kind)
        if found and not re.fullmatch(r"[\w.-]+", found.name):
            raise cluster_error(f"the API {api_version} has the invalid resource name {found.name!r}")
        return found

    def versions(self, group: str) -> list[str]:
        """Return the API versions in which the server serves a named group, the preferred one first."""
        listed = self.get("/apis", {})
        if listed.get("kind") != "APIGroupList":
            raise cluster_error(f"{self.server} does not list its APIs, so it is no API server")
        versions = (each.get("versions") for each in mappings(listed.get("groups")) if each.get("name") == group)
        return [f"{group}/{text(each.get('version'))}" for each in mappings(next(versions, None))]

    def get(self, path: str, query: Mapping[str, Any], accept: str = JSON) -> Any:
        """Return a JSON object."""
        return _decoded(self._session.send(Request("GET", _target(path, query), accept=accept)).body)

    def get_text(self, path: str, query: Mapping[str, Any]) -> str:
        """Return at most `MAX_TEXT` bytes of a log."""
        return self._session.send(Request("GET", _target(path, query), limit=MAX_TEXT)).body.decode(errors="replace")

    def find(self, path: str) -> Any:
        """Return a JSON object, or {} if it does not exist."""
        try:
            return self.get(path, {})
        except StatusError as error:
            if error.status != HTTPStatus.NOT_FOUND:
                raise
            return {}

    def request(
        self,
        method: str,
        path: str,
        query: Mapping[str, Any] | None = None,
        body: Any = None,
        content_type: str = JSON,
        *,
        repeats: bool = True,
        user: str = "",
    ) -> Response:
        """Send a write. If it may have taken effect, send it again only if it `repeats` and cannot create twice.

        With `user`, impersonate that user.
        """
        content = None if body is None else json_for_yaml(body).encode()
        is_safe = repeats and (method != "POST" or "dryRun" in (query or {}))
        reply = self._session.send(Request(method, _target(path, query), content, content_type, user=user), is_safe)
        return Response(_decoded(reply.body), warnings_of(reply.headers), reply.status == HTTPStatus.CREATED)

    def _serves(self, path: str) -> bool:
        """Return whether the discovery has the API of a path, and its resource if it has one."""
        if not (match := _API_PATH.match(path)):
            return False
        group, version, resource = map(unquote, match.groups(""))
        api_version = f"{group}/{version}" if group else version
        if api_version not in (self.versions(group) if group else ["v1"]):
            return False
        return not resource or any(each.get("name") == resource for each in self._resources(api_version))

    def _resources(self, api_version: str) -> list[Any]:
        return list(mappings(self.find(api_path(api_version)).get("resources")))


def warnings_of(headers: Any) -> list[str]:
    """Return the text of each header Warning, which is `299 - "TEXT"` (RFC 7234)."""
    lines = (line.encode("latin-1").decode(errors="replace") for line in headers.getlist("Warning"))
    return [
        re.sub(r"\\(.)", r"\1", text) for line in lines for text in re.findall(r'299 \S+ "((?:[^"\\]|\\.)*)"', line)
    ]


def _target(path: str, query: Mapping[str, Any] | None) -> str:
    if ".." in unquote(path).split("/"):
        raise cluster_error(f"the path {path!r} leaves its API")
    return f"{path}?{urlencode(query)}" if query else path


def _decoded(body: bytes) -> Any:
    with as_input_error():
        return mapping(parse_response(body))
