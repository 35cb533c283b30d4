# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Discovery of the Kubernetes and etcd binaries on this host."""

from __future__ import annotations

import os
import re
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

NEEDED = ("etcd", "kube-apiserver", "kube-scheduler")


class Binaries(NamedTuple):
    """The binaries of one control plane."""

    version: str
    etcd: Path
    kube_apiserver: Path
    kube_scheduler: Path


class BinariesMissing(Exception):
    """A binary is missing. The message lists the searched directories."""


def find(version: str = "") -> Binaries:
    """Return the binaries of `version` (`1.37` or `1.37.2`), by default the newest in the cache.

    If `KUBERNETES_ASSETS` lists directories (separated by colons), use those and ignore `version`.
    """
    assets = [Path(text) for text in os.environ.get("KUBERNETES_ASSETS", "").split(":") if text]
    if assets:
        return _from_directories(assets, "")
    root = _programs()
    kubernetes = [directory for directory in _versions(root, "kubernetes-v") if _has_version(directory, version)]
    etcd = _versions(root, "etcd-v")
    if not kubernetes or not etcd:
        raise BinariesMissing(
            f"no kubernetes-v{version or '*'} with etcd-v* under {root}, and KUBERNETES_ASSETS is unset"
        )
    return _from_directories([kubernetes[-1], etcd[-1]], kubernetes[-1].name[len("kubernetes-v") :])


def find_cni_plugins() -> Path:
    """Return the directory of the CNI plugins: one of `KUBERNETES_ASSETS`, else the newest in the cache."""
    assets = [Path(text) for text in os.environ.get("KUBERNETES_ASSETS", "").split(":") if text]
    for directory in [*assets, *reversed(_versions(_programs(), "cni-plugins-v"))]:
        if os.access(directory / "portmap", os.X_OK):
            return directory
    raise BinariesMissing("no CNI plugins; run tests/assets/fetch bridge host-local portmap")


def _from_directories(directories: Sequence[Path], version: str) -> Binaries:
    """Take each binary from the first directory that has it."""
    found = {
        name: next((directory / name for directory in directories if os.access(directory / name, os.X_OK)), None)
        for name in NEEDED
    }
    missing = [name for name, path in found.items() if path is None]
    if missing:
        raise BinariesMissing(f"{', '.join(missing)}: not found in {', '.join(map(str, directories))}")
    etcd, apiserver, scheduler = (path for path in found.values() if path is not None)
    return Binaries(version, etcd, apiserver, scheduler)


def _programs() -> Path:
    return Path(os.environ.get("QUORUM_KUBE_CACHE") or _cache_home() / "quorum.kube") / "programs"


def _cache_home() -> Path:
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")


def _versions(root: Path, prefix: str) -> list[Path]:
    directories = (path for path in root.glob(prefix + "*") if re.fullmatch(r"\d+(\.\d+)*", path.name[len(prefix) :]))
    return sorted(directories, key=lambda path: [int(part) for part in path.name[len(prefix) :].split(".")])


def _has_version(directory: Path, version: str) -> bool:
    actual = directory.name[len("kubernetes-v") :]
    return actual == version or actual.startswith(version + ".") or not version
