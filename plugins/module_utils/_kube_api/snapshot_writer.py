# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write a cluster snapshot page by page, in constant memory."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any, BinaryIO, NamedTuple

from .._kube.api.snapshot_fields import snapshot_header
from .access import ClusterAccess
from .kube_api import cluster_version, connect, reader_of


class SnapshotSummary(NamedTuple):
    """The number of objects of each readable kind, a warning for each other kind, and the API server's version."""

    counts: dict[str, int]
    warnings: list[str]
    version: str


def write_snapshot(access: ClusterAccess, file: BinaryIO) -> SnapshotSummary:
    """Write one JSON line for each page, and the header last. Raise InputError if nodes or pods cannot be listed."""
    counts: dict[str, int] = {}
    warnings: list[str] = []
    with connect(access) as client:
        version = cluster_version(client)
        for api_version, kind, page in reader_of(client).snapshot_pages(warnings):
            counts[kind] = counts.get(kind, 0) + len(page)
            if page:
                _write_line(file, {"apiVersion": api_version, "kind": f"{kind}List", "items": page})
    _write_line(file, snapshot_header(sorted(counts), version))
    return SnapshotSummary(counts, warnings, version)


def _write_line(file: BinaryIO, document: Mapping[str, Any]) -> None:
    file.write(json.dumps(document, sort_keys=True, separators=(",", ":")).encode() + b"\n")
