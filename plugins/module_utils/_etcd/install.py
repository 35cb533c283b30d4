# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The binaries and packages of etcd."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from .._base.errors import Problem

BINARIES = ("etcd", "etcdctl", "etcdutl")


class Source(NamedTuple):
    """The role variables that select the binaries. `kind` is urls, local or packages."""

    kind: str = "urls"
    directory: str = ""
    packages: Sequence[str] = ()


def source_problems(source: Source, version: str) -> list[Problem]:
    """Return a problem if a local source has no directory."""
    expected = f"the directory that contains etcd-v{version}, because etcd_source is local"
    return [Problem("etcd_source_dir", "''", expected)] if source.kind == "local" and not source.directory else []


def package_names(names: Sequence[str], apt: bool) -> Sequence[str]:
    """Return the user's names, or else those of the distribution."""
    return names or (["etcd-server", "etcd-client"] if apt else ["etcd"])
