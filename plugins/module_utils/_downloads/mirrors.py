# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How hosts reach the internet: `kube_mirrors`, their CA and the proxy. Messages never contain a login."""

from __future__ import annotations

import base64
import hashlib
import ipaddress
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from types import MappingProxyType
from typing import Any, NamedTuple, Optional
from urllib.parse import quote, unquote, urlsplit

from .._base.errors import InputError, Problem
from .pins import PINS
from .presets import PRESETS
from .releases import FILE_HOSTS

HOSTS_DIR = "/etc/containerd/certs.d"
HEADER = "# Managed by quorum.kube: "
CA_PREFIX = "quorum-kube-"
_SERVER_OPTIONS = {
    "url": {"type": "str", "required": True},
    "login": {"type": "str", "default": "", "no_log": True},
    "upstream": {"type": "str", "default": ""},
}
DOWNLOADS_OPTION = {
    "type": "dict",
    "options": {
        "mirrors": {"type": "list", "elements": "dict", "default": [], "options": _SERVER_OPTIONS},
        "ca_cert": {"type": "str", "default": ""},
        "proxy": {"type": "dict", "options": _SERVER_OPTIONS},
        "no_proxy": {"type": "list", "elements": "str", "default": []},
        "image_digests": {"type": "dict", "default": {}},
        "allow_http": {"type": "bool", "default": False},
    },
}
_KUBERNETES_REGISTRY = "registry.k8s.io"  # It has no logins.
_OTHER_REGISTRIES = "_default"
_PACKAGE_HOSTS = re.compile(r"(archive|deb|download|pkgs|security)\.")
_HOST = r"([a-z0-9]([a-z0-9.-]*[a-z0-9])?|\[[0-9a-f:]+\])(:(?P<port>\d{1,5}))?"
_URL = re.compile(
    rf"(?P<scheme>https?://)((?P<username>[^:]+):(?P<password>.+)@)?(?P<rest>{_HOST}(?P<path>(/[\w.~+-]+)*))/?",
    re.ASCII | re.IGNORECASE,
)


class Server(NamedTuple):
    """A URL and its login. A mirror also has the host that it replaces."""

    url: str
    username: str = ""
    password: str = ""
    upstream: str = ""

    @classmethod
    def from_option(cls, option: Mapping[str, str]) -> Server:
        username, dummy, password = base64.b64decode(option["login"]).decode().partition(":")
        return cls(option["url"], username, password, option["upstream"])

    def as_option(self) -> dict[str, str]:
        """Ansible masks a secret wherever a result has it, so a bare password such as `kube` would break them."""
        return {"url": self.url, "login": self.login, "upstream": self.upstream}

    @property
    def login(self) -> str:
        """The user name and the password for Basic authentication (RFC 7617), or ""."""
        return base64.b64encode(f"{self.username}:{self.password}".encode()).decode() if self.username else ""

    @property
    def url_with_login(self) -> str:
        """The URL as programs expect it in `https_proxy`."""
        login = f"{quote(self.username, safe='')}:{quote(self.password, safe='')}@" if self.username else ""
        return self.url.replace("://", f"://{login}", 1)


class Downloads(NamedTuple):
    """The parsed variables. The URL of `proxy` is empty if there is none."""

    mirrors: Sequence[Server] = ()
    ca_cert: str = ""
    proxy: Server = Server("")
    no_proxy: Sequence[str] = ()
    image_digests: Mapping[str, str] = MappingProxyType({})
    allow_http: bool = False

    @classmethod
    def from_option(cls, option: Optional[Mapping[str, Any]]) -> Downloads:
        """Return the value of the module option `downloads`."""
        if not option:
            return cls()
        mirrors = [Server.from_option(mirror) for mirror in option["mirrors"]]
        proxy = Server.from_option(option["proxy"]) if option["proxy"] else Server("")
        return cls(mirrors, option["ca_cert"], proxy, option["no_proxy"], option["image_digests"], option["allow_http"])

    def as_option(self) -> dict[str, Any]:
        """Return the module option `downloads`, in which logins have keys of their own, so that no log has them."""
        mirrors = [mirror.as_option() for mirror in self.mirrors]
        plain = {"no_proxy": list(self.no_proxy), "image_digests": dict(self.image_digests)}
        return {**self._asdict(), **plain, "mirrors": mirrors, "proxy": self.proxy.as_option()}

    def file_sources(self, url: str) -> list[Server]:
        """Return where to get a file: from each mirror of its host, or without mirrors from the host itself."""
        parts = urlsplit(url)
        mirrors = (mirror for mirror in self.mirrors if mirror.upstream == parts.netloc)
        return [mirror._replace(url=mirror.url + parts.path) for mirror in mirrors] or [Server(url)]

    def registry_mirrors(self, registry: str) -> list[Server]:
        """Return the mirrors of a registry, each with the root of its API."""
        name = registry if any(mirror.upstream == registry for mirror in self.mirrors) else _OTHER_REGISTRIES
        mirrors = (mirror for mirror in self.mirrors if mirror.upstream == name)
        return [mirror if urlsplit(mirror.url).path else mirror._replace(url=f"{mirror.url}/v2") for mirror in mirrors]

    def image_digest(self, image: str) -> str:
        """Return the pinned digest of REGISTRY/NAME:TAG, or "". `PINS` applies only to a registry with a mirror."""
        built_in = PINS.get(image, "") if self.registry_mirrors(image.partition("/")[0]) else ""
        return self.image_digests.get(image, built_in)

    def image_reference(self, image: str) -> str:
        """Return what to pull for REGISTRY/NAME:TAG: REGISTRY/NAME@DIGEST if it is pinned."""
        digest = self.image_digest(image)
        return f"{image.rpartition(':')[0]}@{digest}" if digest else image

    def image_warning(self, image: str) -> str:
        """Return a warning if a mirror chooses the content of an image, or ""."""
        mirrors = self._third_parties(image.partition("/")[0])
        if not mirrors or self.image_digest(image):
            return ""
        return f"the image {image} is not verified, so {mirrors} can replace it; add its digest to kube_image_digests"

    def login_warning(self, registries: Iterable[str]) -> str:
        """Return one warning for the mirrors that can get the logins of these registries or of `_default`, or ""."""
        exposed = []
        for registry in registries:
            mirrors = self._third_parties(registry)
            if mirrors and registry != _KUBERNETES_REGISTRY:
                exposed.append(f"{mirrors} for {'all other registries' if registry == _OTHER_REGISTRIES else registry}")
        if not exposed:
            return ""
        return (
            "a mirror can get the pull secrets for its registry, and replace each image that a pod names without a "
            f"digest; kube_mirrors has {', '.join(exposed)}; keep only those that you trust like the registry"
        )

    def _third_parties(self, registry: str) -> str:
        """A registry is listed as its own mirror to give it a CA or a login."""
        servers = (urlsplit(mirror.url).netloc for mirror in self.registry_mirrors(registry))
        return " or ".join(dict.fromkeys(server for server in servers if server != registry))

    def manifest_sources(self, image: str) -> list[Server]:
        """Return the URLs of an image's manifest, in the order in which containerd tries them."""
        registry, dummy, rest = image.partition("/")
        repository, dummy, tag = rest.rpartition(":")
        upstream = f"https://{'registry-1.docker.io' if registry == 'docker.io' else registry}/v2"
        path = f"/{repository}/manifests/{self.image_digest(image) or tag}"
        mirrors = (root._replace(url=f"{root.url}{path}?ns={registry}") for root in self.registry_mirrors(registry))
        return [*mirrors, Server(upstream + path)]

    def uses_proxy(self, hostname: str) -> bool:
        """Return whether to reach a host through the proxy. `no_proxy` has names, domains, addresses and subnets."""
        return bool(self.proxy.url) and not any(_covers(entry.lower(), hostname) for entry in self.no_proxy)

    def proxy_login_problem(self) -> Problem:
        """Return the problem of a rejected login. It is the same for all downloads, so it is reported once."""
        expected = "http://USER:PASSWORD@HOST:PORT; correct the user and the password"
        return Problem("kube_http_proxy", f"the proxy {self.proxy.url} rejects the login", expected)

    def environment(self) -> dict[str, str]:
        """Return the variables that make a program use the proxy."""
        if not self.proxy.url:
            return {}
        url = self.proxy.url_with_login
        return {"http_proxy": url, "https_proxy": url, "no_proxy": ",".join(self.no_proxy)}


def _covers(entry: str, hostname: str) -> bool:
    with suppress(ValueError):
        return ipaddress.ip_address(hostname) in ipaddress.ip_network(entry, strict=False)
    return entry == "*" or f".{hostname}".endswith(f".{entry.lstrip('*.')}")


def parse_proxy(value: Any) -> Server:
    """Parse `kube_http_proxy`. Raise InputError."""
    if value in ("", None):
        return Server("")
    server = _parse_url(value)
    # containerd gets the URL as it is, and Go accepts only these characters in a login (net/url, validUserinfo).
    login = r"([\w.:~!$&'()*+,;=@-]|%[\da-fA-F]{2})+@"
    if server is None or not re.fullmatch(f"http://({login})?[^/@]+/?", value, re.ASCII):
        expected = "http://[USER:PASSWORD@]HOST:PORT, with special characters in the login written like %23"
        raise InputError([Problem("kube_http_proxy", "an invalid URL", expected)])
    return server


def parse_mirrors(value: Any) -> list[Server]:
    """Parse `kube_mirrors`: a preset, a mapping, or a list of them. Raise InputError with all problems.

    A later entry replaces all URLs of a host.
    """
    by_upstream: dict[str, list[Server]] = {}
    problems: list[Problem] = []
    for entry in value if isinstance(value, list) else [value or {}]:
        table = PRESETS.get(entry) if isinstance(entry, str) else entry
        if isinstance(table, Mapping):
            mirrors = _parse_table(table, problems)
            for upstream in table:
                by_upstream[upstream] = [mirror for mirror in mirrors if mirror.upstream == upstream]
        else:
            found = repr(entry) if re.fullmatch(r"[\w, -]+", str(entry)) else "another value"
            expected = f"{', '.join(PRESETS)}, a mapping of hosts to URLs, or a list of these"
            problems.append(Problem("kube_mirrors", found, expected))
    if problems:
        raise InputError(problems)
    return [mirror for mirrors in by_upstream.values() for mirror in mirrors]


def _parse_table(table: Mapping[str, Any], problems: list[Problem]) -> list[Server]:
    mirrors: list[Server] = []
    for upstream, urls in table.items():
        if problem := _upstream_problem(str(upstream)):
            problems.append(Problem("kube_mirrors", *problem))
            continue
        for url in urls if isinstance(urls, list) and urls else [urls]:
            server = _parse_url(url)
            if problem := _mirror_problem(upstream, server, mirrors):
                problems.append(Problem("kube_mirrors", f"{upstream}: {problem[0]}", problem[1]))
            elif server:
                mirrors.append(server._replace(upstream=upstream))
    return mirrors


def plain_http_problem(urls: Sequence[str], place: str = "kube_mirrors") -> Optional[Problem]:
    """Return the problem of URLs without TLS, which need `kube_mirror_allow_http`, or None."""
    servers = dict.fromkeys(urlsplit(url).netloc.rpartition("@")[2] for url in urls if url.startswith("http:"))
    expected = "https, because the network can forge what is not pinned; or set kube_mirror_allow_http: true"
    return Problem(place, f"plain HTTP to {', '.join(servers)}", expected) if servers else None


def _parse_url(value: Any) -> Optional[Server]:
    match = _URL.fullmatch(value) if isinstance(value, str) else None
    if not match or int(match["port"] or 0) > 65535:
        return None
    login = (unquote(match[part] or "") for part in ("username", "password"))
    return Server(match["scheme"].lower() + match["rest"], *login)


def _upstream_problem(upstream: str) -> Optional[tuple[str, str]]:
    expected = f"{', '.join(FILE_HOSTS)}, a registry as in image names, or {_OTHER_REGISTRIES}"
    if not re.fullmatch(f"{_HOST}|{_OTHER_REGISTRIES}", upstream):
        return f"the key {upstream.rpartition('@')[2]!r}", expected
    if _PACKAGE_HOSTS.match(upstream):
        return f"{upstream}, which serves packages", f"{expected}; set package mirrors in the sources of the hosts"
    return None


def _mirror_problem(upstream: str, server: Optional[Server], earlier: Sequence[Server]) -> Optional[tuple[str, str]]:
    if server is None:
        return "an invalid URL", "https://[USER:PASSWORD@]HOST[:PORT][/PATH], or a list of such URLs"
    path = urlsplit(server.url).path
    if upstream not in FILE_HOSTS and path and "v2" not in path.split("/"):
        return "a path without /v2", "the root of the registry's API, such as /v2/PROJECT"
    if server.username and server.url.startswith("http:"):
        return "http with a login", "https, so that the password is encrypted"
    if any((other.upstream, other.url) == (upstream, server.url) for other in earlier):
        return "a duplicate", "each URL once"
    return None


class MirrorFile(NamedTuple):
    """The text of a file and its permissions."""

    content: str
    mode: int


def containerd_files(downloads: Downloads) -> dict[str, MirrorFile]:
    """Return containerd's files (see its hosts.md) by path, each CA certificate before the file that names it."""
    ca_cert = downloads.ca_cert.strip() + "\n" if downloads.ca_cert else ""
    # The name follows the content, so a new CA takes effect together with its hosts.toml.
    ca_name = f"{CA_PREFIX}{hashlib.sha256(ca_cert.encode()).hexdigest()[:16]}.pem" if ca_cert else ""
    files = {}
    registries = [mirror.upstream for mirror in downloads.mirrors if mirror.upstream not in FILE_HOSTS]
    # The CA also applies to the registries themselves, because a proxy that inspects TLS replaces their certificates.
    if ca_cert:
        registries.append(_OTHER_REGISTRIES)
    for registry in dict.fromkeys(registries):
        lines = [f"{HEADER}kube_mirrors"]
        if ca_cert:
            lines.append(f'ca = "{ca_name}"')
            files[f"{HOSTS_DIR}/{registry}/{ca_name}"] = MirrorFile(ca_cert, 0o644)
        for mirror in downloads.mirrors:
            if mirror.upstream == registry:
                lines += _host_table(mirror, ca_name)
        files[f"{HOSTS_DIR}/{registry}/hosts.toml"] = MirrorFile("\n".join(lines) + "\n", 0o600)
    return files


def _host_table(mirror: Server, ca_name: str) -> Iterator[str]:
    yield from ("", f'[host."{mirror.url}"]', 'capabilities = ["pull", "resolve"]')
    if urlsplit(mirror.url).path:
        yield "override_path = true"
    if ca_name:
        yield f'ca = "{ca_name}"'
    if mirror.username:
        yield from (f'[host."{mirror.url}".header]', f'Authorization = "Basic {mirror.login}"')
