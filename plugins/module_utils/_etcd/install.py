# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide where a host gets the etcd binaries."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, NamedTuple

from .._kube.api.errors import Problem

BINARIES = ("etcd", "etcdctl", "etcdutl")
STAGING_DIR = "/var/lib/quorum.kube/etcd-release"
DOWNLOADS = "https://github.com/etcd-io/etcd/releases/download"
GO_ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
# SHA256SUMS next to an archive only reveals a damaged download. A pinned checksum also reveals a forged one.
CHECKSUMS = {
    "etcd-v3.5.33-linux-amd64": "5025b5b24d81a9616b6e284ccd439b9a3df055ef8fdcdc142af3ec8f6a3b3c95",
    "etcd-v3.6.14-linux-amd64": "ffe840ff9295808e88cce2794a18a5ac87f12a5203c8314d0bf6aa119b41bac5",
}


class Source(NamedTuple):
    """The role variables that select the binaries. `kind` is urls, local or packages."""

    kind: str = "urls"
    directory: str = ""
    remote: bool = False
    url: str = ""
    packages: Sequence[str] = ()


def source_problems(source: Source, version: str) -> list[Problem]:
    """Return a problem if a local source has no directory."""
    expected = f"the directory that contains etcd-v{version}, because etcd_source is local"
    return [Problem("etcd_source_dir", "''", expected)] if source.kind == "local" and not source.directory else []


def package_names(source: Source, apt: bool) -> Sequence[str]:
    """Return the packages of etcd; none for another kind of source."""
    if source.kind != "packages":
        return []
    return source.packages or (["etcd-server", "etcd-client"] if apt else ["etcd"])


def plan_install(source: Source, version: str, architecture: str, apt: bool) -> dict[str, Any]:
    """Return the arguments of the installation tasks. `staging_dir` is present only if files must be fetched."""
    if source.kind == "packages":
        names = package_names(source, apt)
        return {"packages": [f"{name}={version}-*" if apt else f"{name}-{version}" for name in names], "apt": apt}
    if source.kind == "local" and source.remote:
        return {"path": f"{source.directory}/etcd-v{version}", "binaries": BINARIES}
    if source.kind == "local":
        return {"staging_dir": STAGING_DIR, "path": f"{STAGING_DIR}/etcd-v{version}", "binaries": BINARIES}
    archive = f"etcd-v{version}-linux-{GO_ARCHITECTURES.get(architecture, architecture)}"
    url = source.url or f"{DOWNLOADS}/v{version}/{archive}.tar.gz"
    return {
        "staging_dir": STAGING_DIR,
        "path": f"{STAGING_DIR}/{archive}.tar.gz",
        "binaries": [f"{archive}/{name}" for name in BINARIES],
        "url": url,
        "checksum": "sha256:" + CHECKSUMS.get(archive, f"{url.rpartition('/')[0]}/SHA256SUMS"),
    }
