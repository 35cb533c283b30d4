# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the address of a webhook (k8s.io/apiserver 0.37 `pkg/util/webhook/validation.go`, and Go's net/url)."""

from __future__ import annotations

import re
from collections.abc import Iterator
from urllib.parse import unquote

from ...api.names import dns1123_subdomain_errors
from ...api.objects import Object
from ...api.urls import without_credentials
from ...api.versions import FeatureGates
from ..context import ValidationContext
from ..field import ErrorList, Messages, go_quote
from ..formats import port_number_errors

_FORMAT = "; desired format: https://host[/path]"
_URL = re.compile(
    r"(?:(?P<scheme>[A-Za-z][-+.A-Za-z0-9]*):)?(?://(?:(?P<user>[^/?]*)@)?(?P<host>[^/?]*))?"
    r"(?P<path>[^?]*)\??(?P<query>.*)",
    re.DOTALL,
)


def validate_client_config(context: ValidationContext, config: Object, path: str) -> None:
    url, service = config.get("url"), config.get("service")
    if (url is None) == (service is None):
        context.errors.required(path, "exactly one of url or service is required")
    elif service is None:
        # Unlike those of the API server, these messages end up in CI logs.
        if _url_errors(config["url"], path, context.gates):
            context.errors.extend(_url_errors(without_credentials(config["url"]), f"{path}.url", context.gates))
    else:
        swapped = {"name": service.get("namespace"), "namespace": service.get("name")}  # as upstream passes them
        context.errors.required_fields(f"{path}.service", swapped, "name", "namespace")
        context.errors.check_format(f"{path}.service.port", service.get("port"), service_port_errors)
        context.errors.optional_format(f"{path}.service.path", service.get("path"), _service_path_errors)


def service_port_errors(port: int) -> Messages:
    return tuple(f"port is not valid: {message}" for message in port_number_errors(port))


def _service_path_errors(path: str) -> Messages:
    if path == "/":
        return ()
    messages = [] if path.startswith("/") else ["must start with a '/'"]
    rest = path.encode("utf-8", "replace")[1:].decode("utf-8", "replace")  # upstream removes one byte
    for index, segment in enumerate(rest.removesuffix("/").split("/")):
        if segment:
            messages += [f"segment[{index}]: {message}" for message in dns1123_subdomain_errors(segment)]
        else:
            messages.append(f"segment[{index}] may not be empty")
    return tuple(messages)


def _url_errors(url: str, path: str, gates: FeatureGates) -> ErrorList:
    errors = ErrorList()
    address, _hash, fragment = url.partition("#")
    scheme, user, host, url_path, query = _URL.split(address, maxsplit=1)[1:6]
    if problem := next(_syntax_errors(address, scheme or "", host or "", url_path, gates), ""):
        errors.required(path, f"url must be a valid URL: parse {go_quote(address)}: {problem}{_FORMAT}")
        return errors
    if (scheme := (scheme or "").lower()) != "https":
        errors.invalid(path, scheme, f"'https' is the only allowed URL scheme{_FORMAT}")
    if not host:
        errors.invalid(path, "", f"host must be specified{_FORMAT}")
    if user is not None:
        errors.invalid(path, user, "user information is not permitted in the URL")
    if fragment:
        errors.invalid(path, unquote(fragment), "fragments are not permitted in the URL")
    if query:
        errors.invalid(path, query, "query parameters are not permitted in the URL")
    return errors


def _syntax_errors(address: str, scheme: str, host: str, path: str, gates: FeatureGates) -> Iterator[str]:
    if re.search(r"[\x00-\x1f\x7f]", address):
        yield "net/url: invalid control character in URL"
    if address.startswith(":"):
        yield "missing protocol scheme"
    if not scheme and ":" in path.partition("/")[0]:
        yield "first path segment in URL cannot contain colon"
    if host.startswith("[") and "]" not in host:
        yield "missing ']' in host"
    # net/url parseHost. The `godebug` line in the go.mod of Kubernetes decides about `urlstrictcolons` of Go 1.26.
    is_strict = scheme.lower() in ("http", "https") and gates.has("ports of urls begin at the first colon")
    split = str.partition if is_strict else str.rpartition
    _name, colon, port = split(host.rpartition("]")[2], ":")
    if colon and port.strip("0123456789"):
        yield f"invalid port {go_quote(colon + port)} after host"
    if match := re.search(r"[ \\^`{|}]", host):
        yield f"invalid character {go_quote(match[0])} in host name"
    for part in (host, path if path.startswith("/") or not scheme else ""):
        if match := re.search(r"%(?![0-9a-fA-F]{2}).{0,2}", part):
            yield f"invalid URL escape {go_quote(match[0])}"
