# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build containerd's files for registry mirrors. The format is that of containerd's docs/hosts.md."""

from __future__ import annotations

import base64
import hashlib
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple, Optional

from .._kube.api.errors import InputError, Problem

HEADER = "# Managed by quorum.kube: container_runtime_registry_mirrors\n"
CA_PREFIX = "quorum-kube-"
_HOST = r"([a-z0-9]([a-z0-9.-]*[a-z0-9])?|\[[0-9a-f:]+\])(:\d{1,5})?"
_URL = re.compile(rf"https?://{_HOST}(?P<path>(/[\w.~-]+)*)/?", re.ASCII | re.IGNORECASE)

Mirror = Mapping[str, Optional[str]]


class MirrorFile(NamedTuple):
    """The text of a file and its permissions."""

    content: str
    mode: int


def mirror_files(mirrors: Sequence[Mirror], directory: str) -> dict[str, MirrorFile]:
    """Return the files by path, each CA certificate before the hosts.toml that names it. Raise InputError."""
    if problems := list(_problems(mirrors)):
        raise InputError(problems)
    certificates, tables = {}, dict.fromkeys((str(mirror["registry"]) for mirror in mirrors), HEADER)
    for mirror in mirrors:
        registry, url = str(mirror["registry"]), _url(mirror)
        lines = ["", f'[host."{url}"]', 'capabilities = ["pull", "resolve"]']
        if url.count("/") > 2:
            lines.append("override_path = true")
        if ca_cert := mirror.get("ca_cert"):
            # The name follows the content, so a new CA takes effect together with its hosts.toml.
            name = f"{CA_PREFIX}{hashlib.sha256(ca_cert.encode()).hexdigest()[:16]}.pem"
            certificates[f"{directory}/{registry}/{name}"] = MirrorFile(ca_cert.strip() + "\n", 0o644)
            lines.append(f'ca = "{name}"')
        if mirror.get("username"):
            login = base64.b64encode(f"{mirror['username']}:{mirror['password']}".encode()).decode()
            lines += [f'[host."{url}".header]', f'Authorization = "Basic {login}"']
        tables[registry] += "\n".join(lines) + "\n"
    return certificates | {f"{directory}/{name}/hosts.toml": MirrorFile(text, 0o600) for name, text in tables.items()}


def _url(mirror: Mirror) -> str:
    return str(mirror["url"]).rstrip("/")


def _problems(mirrors: Sequence[Mirror]) -> Iterator[Problem]:
    """Never show a URL, because an invalid one can contain a password."""
    seen = set()
    for index, mirror in enumerate(mirrors):
        place, registry, url = f"container_runtime_registry_mirrors[{index}]", str(mirror["registry"]), _url(mirror)
        ca_cert, username = mirror.get("ca_cert") or "", mirror.get("username") or ""
        if not re.fullmatch(f"{_HOST}|_default", registry):
            yield Problem(f"{place}.registry", "an invalid name", "HOST or HOST:PORT as in image names, or _default")
        if not (match := _URL.fullmatch(url)):
            yield Problem(f"{place}.url", "an invalid URL", "https://HOST[:PORT][/PATH], without a login")
        elif match["path"] and "v2" not in match["path"].split("/"):
            yield Problem(f"{place}.url", "a path without /v2", "the root of the registry's API, such as /v2/PROJECT")
        elif (registry, url) in seen:
            yield Problem(f"{place}.url", "a duplicate", "each URL once per registry")
        seen.add((registry, url))
        if ca_cert and ("-----BEGIN CERTIFICATE-----" not in ca_cert or "PRIVATE KEY" in ca_cert):
            yield Problem(f"{place}.ca_cert", "other text", "only PEM certificates, not a path or a key")
        if bool(username) != bool(mirror.get("password")) or ":" in username:
            yield Problem(place, "an invalid login", "both a password and a username without a colon, or neither")
        elif username and url.lower().startswith("http:"):
            yield Problem(f"{place}.url", "http with a login", "https, so that the password is encrypted")
